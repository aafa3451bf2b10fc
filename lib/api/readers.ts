import { z } from 'zod';
import { epochMs, hexId, znodePath } from './common';
import { clientsHead, readingSource } from './reading';

/**
 * Finds the clients that have read a znode's new value. A watch fires only once, so a session that watches the znode
 * both before and after a change has read it again. A persistent watch cannot be distinguished from that.
 *
 * GET /readers?path=/a&at=MS compares the last reading of watches before the change at `at` with the newest one. It
 * queries no member. POST reads the watches first, at most once per `readingEveryMs` across all browsers. Send it when
 * the user starts to edit a value, to get a reading from before the change, and again after the change.
 */

export const readerStates = [
  /** Watches the znode again, so it has the new value. */
  'again',
  /** Was notified, and has not read the znode again with a watch. */
  'notified',
  /** Started watching after the change. */
  'since',
  /** Watched before, and its session has ended. */
  'gone',
  /** A reading is missing or incomplete, so the state cannot be determined. */
  'unknown',
] as const;
export type ReaderState = (typeof readerStates)[number];

export const readersShownMax = 500;

export const readersQuery = z.object({ path: znodePath, at: z.coerce.number().min(0).optional() });
export type ReadersQuery = z.infer<typeof readersQuery>;

export const readersResponse = z.object({
  path: z.string(),
  /** When the watches were read before the change. If null, it is unknown who was notified. */
  before: epochMs.nullable(),
  /** The result for each member in the last reading before the change. The sessions of a member that failed are missing from it. */
  beforeSources: z.array(readingSource),
  /** The newest reading, with the result for each member. Null if there is none after the change. */
  after: clientsHead.nullable(),
  counts: z.record(z.enum(readerStates), z.int()),
  /** At most `readersShownMax`. Sessions that have not read the value come first. Empty if no member answered in `after`. */
  readers: z.array(
    z.object({
      session: hexId,
      /** The address without the port, or null if the members did not report it. */
      client: z.string().nullable(),
      state: z.enum(readerStates),
    }),
  ),
});
export type ReadersResponse = z.infer<typeof readersResponse>;
