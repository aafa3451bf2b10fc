import { z } from 'zod';

/** What a report says about a folder's history, so that it can be compared without the folder. */

export const zxidText = z.string().regex(/^0x[0-9a-f]{1,16}$/i, 'must be a zxid, such as 0x100000007');

/** A persistent znode. Its counters only grow, so every later tree of the same history has them at least as high. */
const witness = z.object({
  path: z.string().startsWith('/'),
  czxid: zxidText,
  ctime: z.number(),
  mzxid: zxidText,
  version: z.int(),
  aversion: z.int(),
  /** How many children were ever created and deleted. */
  creates: z.int(),
  deletes: z.int(),
});
export type Witness = z.infer<typeof witness>;

const epochEnd = z.object({
  /** The last transaction of an epoch that the folder is known to have. */
  zxid: zxidText,
  /** Its history has nothing between this and the next listed epoch. */
  isFinal: z.boolean(),
  /** Only a snapshot has it, and no Stat shows a later transaction of its epoch. */
  lacksLog: z.boolean(),
});
export type EpochEnd = z.infer<typeof epochEnd>;

const loggedWrites = z.array(z.object({ path: z.string().startsWith('/'), zxid: zxidText })).max(1_000);

export const historyFacts = z.object({
  /** In ascending order. */
  epochEnds: z.array(epochEnd),
  /** The last transaction that may have changed a persistent znode. */
  lastChangeZxid: zxidText,
  /** The last transaction that this member is known to have committed. */
  committedZxid: zxidText,
  /** The snapshot has parts of transactions that no log has. */
  isFuzzy: z.boolean(),
  /** The znodes that changed last, and their ancestors. */
  witnesses: z.array(witness).max(1_000),
  /** The last deletions. */
  deleted: loggedWrites,
  /** The last creates and updates in logs that cannot be applied. */
  unreachable: loggedWrites,
});
export type HistoryFacts = z.infer<typeof historyFacts>;
