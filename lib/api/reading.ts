import { z } from 'zod';
import { epochMs } from './common';
import { faultCode } from './fault-code';

/**
 * A reading is data that is fetched from the members only on demand, because its cost grows with the number of sessions
 * or watches. All users share one cached reading for `readingEveryMs`.
 */
export { readingEveryMs } from './member-facts/reading-costs';

/** The query sent to one member, and its result. */
export const readingSource = z.object({
  member: z.string(),
  /** The four-letter word, or the AdminServer command with a leading slash. */
  asked: z.string(),
  tookMs: z.number(),
  bytes: z.int(),
  /** The response exceeded the console's limit of 8 MiB. */
  truncated: z.boolean(),
  /** The error message, or null on success. */
  fault: z.string().nullable(),
  faultCode: faultCode.optional(),
  /** The zoo.cfg line that would allow the rejected command. */
  enableWith: z.string().nullable(),
});
export type ReadingSource = z.infer<typeof readingSource>;

export const readingHead = z.object({ at: epochMs, sources: z.array(readingSource) });

/**
 * Whether a list of connections or watches comes from every member of the ensemble. Unless it is `complete`, a missing
 * entry is unknown, and a count is a lower bound. `none`: no member answered. `unlisted`: the connection string lacks
 * members. `failed`: a listed member failed, or its reply was truncated. `unverified`: the console cannot establish
 * that its addresses lead to all members.
 */
export const coverage = z.enum(['complete', 'none', 'unlisted', 'failed', 'unverified']);
export type Coverage = z.infer<typeof coverage>;

/** The head of a reading of sessions or watches. */
export const clientsHead = readingHead.extend({ coverage });
export type ClientsHead = z.infer<typeof clientsHead>;
