import { z } from 'zod';
import { znodePath } from './common';
import { savedWatch } from './saved-watches';

/** /api/settings/watches/[id]: the watches of all users and scripts, with their cost. */

export const ownedWatch = savedWatch
  .pick({
    path: true,
    mode: true,
    target: true,
    since: true,
    state: true,
    znodes: true,
    bytes: true,
    readsPerMinute: true,
  })
  .extend({
    /** Identifies the watch in a DELETE request, together with its path. */
    owner: z.string(),
    /** `user:ann` or `token:deploy`. Null without a login. */
    user: z.string().nullable(),
    /** For a script's watch, the number of its open streams. The watch is kept for an hour after the last one closes. */
    streams: z.int().nullable(),
  });
export type OwnedWatch = z.infer<typeof ownedWatch>;

/** The largest come first. Watches of the same znodes share their cost, and each lists all of it. */
export const allWatchesResponse = z.object({ watches: z.array(ownedWatch) });
export type AllWatchesResponse = z.infer<typeof allWatchesResponse>;

export const endWatchQuery = z.object({
  owner: z.string().max(1_000).default('').describe('The `owner` from the list'),
  path: znodePath,
});
