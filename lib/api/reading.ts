import { z } from 'zod';
import { epochMs } from './common';

/**
 * A reading is data that is fetched from the members only on demand, because its cost grows with the number of sessions
 * or watches. All users share one cached reading for `readingEveryMs`.
 */
export { readingEveryMs } from '@/lib/base/readings';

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
  /** The zoo.cfg line that would allow the rejected command. */
  enableWith: z.string().nullable(),
});
export type ReadingSource = z.infer<typeof readingSource>;

export const readingHead = z.object({ at: epochMs, sources: z.array(readingSource) });
