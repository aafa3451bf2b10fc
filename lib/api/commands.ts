import { z } from 'zod';
import { epochMs } from './common';
import { fourLetterWords } from './words';

/** POST /commands {member, word}: one four-letter word, on demand, rate-limited for the expensive ones. */
export const commandRequest = z.object({ member: z.string(), word: z.enum(fourLetterWords) });
export type CommandRequest = z.infer<typeof commandRequest>;
export const commandResponse = z.object({
  member: z.string(),
  word: z.enum(fourLetterWords),
  at: epochMs,
  tookMs: z.number(),
  raw: z.string(),
  rawBytes: z.int(),
  /** The answer was longer than 1 MiB and was cut. */
  truncated: z.boolean(),
  /** Parsed where the word has structure: a table, or null. Cells are text as the server wrote them. */
  table: z.object({ columns: z.array(z.string()), rows: z.array(z.array(z.string())) }).nullable(),
});
export type CommandResponse = z.infer<typeof commandResponse>;

/** GET /jobs/:id/commands: the words of each command of zkCli that does what a plan does, or why there are none. */
export const commandList = z.object({
  commands: z.array(z.array(z.string())),
  why: z.enum(['noText', 'tooLarge', 'acl', 'hidden', 'tooMany', 'twoClusters', 'outdated']).nullable(),
});
export type CommandList = z.infer<typeof commandList>;

/** GET /own-session/identities: who the console is to its member. Of a digest it has only the user. */
export const ownIdentities = z.object({
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })),
});
export type OwnIdentities = z.infer<typeof ownIdentities>;

/** GET /own-session/ephemerals: the ephemerals that were created through the console. */
export const ownEphemerals = z.object({ paths: z.array(z.string()) });
export type OwnEphemerals = z.infer<typeof ownEphemerals>;
