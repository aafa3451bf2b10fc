import { z } from 'zod';
import { hexId, znodePath } from './common';
import { clientsHead, coverage } from './reading';

/**
 * Data watches (getData, exists). ZooKeeper does not report child watches.
 *
 * GET /watches?q= counts them (`wchs`, cheap and shared) and returns the last full reading, or null before the first.
 * POST /watches reads them all (`wchp` on every member), at most once per `readingEveryMs` across all browsers.
 */
export const watchRowsMax = 2_000;

export const watchesQuery = z.object({ q: z.string().max(1_000).default('') });

export const watchCounts = clientsHead.extend({
  sessions: z.int(),
  /** The sum over all members, so a path that is watched on two counts twice. */
  paths: z.int(),
  watches: z.int(),
});
export type WatchCounts = z.infer<typeof watchCounts>;

export const watchesReading = clientsHead.extend({
  watches: z.int(),
  paths: z.int(),
  sessions: z.int(),
  /** Paths outside the cluster's chroot, which are counted above and not listed. */
  outside: z.int(),
  /** The most watched first, at most `watchRowsMax` of `pathsMatching`. */
  byPath: z.array(z.object({ path: z.string(), watchers: z.int() })),
  pathsMatching: z.int(),
  /** The sessions with the most watches first, at most `watchRowsMax` of `sessionsMatching`. */
  bySession: z.array(
    z.object({ id: hexId, address: z.string().nullable(), member: z.string().nullable(), watches: z.int() }),
  ),
  sessionsMatching: z.int(),
});
export type WatchesReading = z.infer<typeof watchesReading>;

export const watchListResponse = z.object({ counts: watchCounts, reading: watchesReading.nullable() });
export type WatchListResponse = z.infer<typeof watchListResponse>;

/** GET /watchers?path= : the sessions that watch one path, as last read. */
export const watchersQuery = z.object({ path: znodePath });
export const watchersResponse = z.object({
  path: z.string(),
  at: z.number().nullable(),
  coverage,
  total: z.int(),
  watchers: z.array(z.object({ id: hexId, address: z.string().nullable(), member: z.string().nullable() })),
});
export type WatchersResponse = z.infer<typeof watchersResponse>;
