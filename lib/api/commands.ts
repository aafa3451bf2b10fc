import { z } from 'zod';
import { epochMs } from './common';
import { fourLetterWords } from './four-letter-words';
import { finishOps } from './jobs';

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
  /** The response exceeded 1 MiB. */
  truncated: z.boolean(),
  /** Null if the command's output has no structure. Cells contain the server's text unchanged. */
  table: z.object({ columns: z.array(z.string()), rows: z.array(z.array(z.string())) }).nullable(),
});
export type CommandResponse = z.infer<typeof commandResponse>;

/** GET /jobs/:id/commands: the zkCli commands that are equivalent to a plan, as argument lists, or why there are none. */
export const commandList = z.object({
  commands: z.array(z.array(z.string())),
  why: z
    .enum(['noText', 'tooLarge', 'acl', 'hidden', 'tooMany', 'twoClusters', 'outdated', 'finishSteps'])
    .nullable(),
  omittedSteps: z.array(z.enum(finishOps)).optional().describe('The steps of the plan that have no command.'),
});
export type CommandList = z.infer<typeof commandList>;

/** GET /own-session/identities: the identities of the console's session. A digest identity has only the user name. */
export const ownIdentities = z.object({
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })),
});
export type OwnIdentities = z.infer<typeof ownIdentities>;

/** GET /own-session/ephemerals: the ephemerals that were created through the console. */
export const ownEphemerals = z.object({ paths: z.array(z.string()) });
export type OwnEphemerals = z.infer<typeof ownEphemerals>;
