import { z } from 'zod';
import { epochMs, hexId } from './common';

/** A snapshot, data folder or backup that the console shows as a cluster. */

export const snapshotClusterId = 'snapshot';

/** Notes that mean that data is missing or wrong. */
export const damageKinds = [
  /** `file` cannot be read, so an older snapshot was used. */
  'snapshotSkipped',
  /** `file` was read up to `path`, which is znode number `count`. */
  'fileDamaged',
  /** The log `file` ends inside a transaction, or cannot be read, at `offset`. `zxid` is the last one before that. */
  'logCutOff',
  'logDamaged',
  /** The transactions between `zxid` and `laterZxid` are missing. */
  'gap',
  /** There is no snapshot, and the logs begin only at `laterZxid`. */
  'missingStart',
  'digestMismatch',
  /** The transactions from `zxid` to `laterZxid` end an epoch, and may never have been committed. */
  'uncertain',
  /** A new leader may already have had other writes at the requested time. */
  'leaderChange',
] as const;

const limitKinds = [
  /** The tree has all transactions up to `zxid`, and may have parts of later ones. */
  'fuzzy',
  'noLogs',
  /** The requested time is after the last transaction. */
  'endsEarlier',
  /** The later snapshot `file` lacks the transactions from `zxid` to `laterZxid`, so they are left out. */
  'dropped',
  /** The logs end with the transactions from `zxid` to `laterZxid`, and do not show that those were committed. */
  'unconfirmed',
  'unknownAcls',
  /** A backup has versions and modification times. Its first format has no Stats at all. */
  'someStats',
  'noStats',
  /** The backup lacks TTLs and containers, or quotas. */
  'noKinds',
  'noQuotas',
  /** The backup lacks `count` subtrees. `path` is the first. */
  'unread',
] as const;

export const sourceNote = z.object({
  kind: z.enum([...damageKinds, ...limitKinds]),
  file: z.string().optional(),
  offset: z.int().optional(),
  zxid: hexId.optional(),
  laterZxid: hexId.optional(),
  path: z.string().optional(),
  count: z.int().optional(),
  /** The reader's own message, in English. */
  detail: z.string().optional(),
});
export type SourceNote = z.infer<typeof sourceNote>;

export const isDamage = ({ kind }: SourceNote): boolean => (damageKinds as readonly string[]).includes(kind);

export const sourceFacts = z.object({
  kind: z.enum(['snapshot', 'folder', 'backup']),
  /** The name of the file that the tree was loaded from. Null if it was built from logs alone. */
  file: z.string().nullable(),
  zxid: hexId.nullable().describe('The last transaction in the tree. Null for a backup that names none'),
  at: epochMs.nullable().describe('The time of the last change, or of the backup'),
  znodes: z.int(),
  ephemerals: z.int(),
  /** The size of all paths and values. */
  bytes: z.number(),
  sessions: z.int().nullable(),
  logs: z.int(),
  /** How many transactions of the logs were applied. */
  replayed: z.int(),
  notes: z.array(sourceNote),
  /** Set for a backup that is not of the whole tree, or has gaps: the subtrees of which it lacks nothing. */
  wholeSubtrees: z.array(z.string()).optional(),
});
export type SourceFacts = z.infer<typeof sourceFacts>;

export const snapshotHistory = z.object({
  state: z.enum(['none', 'reading', 'done', 'failed']),
  transactions: z.int(),
});
export type SnapshotHistory = z.infer<typeof snapshotHistory>;

export const snapshotView = z.object({
  mode: z.enum(['readOnly', 'sandbox']),
  origin: z.enum(['command', 'upload']),
  /** The name of the file or folder. */
  name: z.string(),
  openedAt: epochMs,
  at: epochMs.nullable().describe('The time of the last change, or of the backup'),
  isDamaged: z.boolean(),
  /** Why it is no longer served. */
  failure: z.string().nullable(),
  /** The list of changes is built from the logs in the background. */
  history: snapshotHistory,
  facts: sourceFacts
    .extend({
      notes: z.array(
        sourceNote.extend({ isDamage: z.boolean(), text: z.object({ en: z.string(), zh: z.string() }) }),
      ),
    })
    .nullable()
    .describe('Null unless the caller may read the whole tree'),
});
export type SnapshotView = z.infer<typeof snapshotView>;

/**
 * PUT /api/settings/snapshot takes a file as application/octet-stream, and opens it in place of the current one. With
 * `size`, the file may come in parts, and opens after the last. DELETE closes it.
 */
export const snapshotUploadQuery = z.object({
  name: z.string().min(1).max(255).default('snapshot').describe('The name of the file'),
  size: z.coerce
    .number()
    .int()
    .nonnegative()
    .optional()
    .describe('The size of the whole file, if it has parts'),
  at: z.coerce.number().int().nonnegative().default(0).describe('The offset of this part'),
});
export type SnapshotUploadQuery = z.infer<typeof snapshotUploadQuery>;

export const snapshotUploadView = z.object({
  bytes: z.int(),
  snapshot: snapshotView.nullable().describe('Null until the file is complete, and after closing'),
});
export type SnapshotUploadView = z.infer<typeof snapshotUploadView>;
