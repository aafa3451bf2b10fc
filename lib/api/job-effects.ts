import { z } from 'zod';
import { subtreeClients } from './acl-change';
import { hexId } from './common';
import { clientsHead } from './reading';

/** POST /jobs/:id/effects: queries the members for the clients that the plan affects. It changes nothing. */
export const jobEffects = clientsHead.extend({
  /** Every member of the ensemble listed all its watches. Otherwise the counts are lower bounds. */
  isComplete: z.boolean(),
  /** Other clients' data watches on the znodes that are created, set or deleted. */
  watches: z.int(),
  watchedPaths: z.int(),
  sessions: z.int(),
  /** The most watched first, at most `jobListedMax`. */
  paths: z.array(z.object({ path: z.string(), watchers: z.int() })),
  /** The sessions that own the listed ephemerals, with their addresses if the members report them. */
  owners: z.array(
    z.object({
      id: hexId,
      ephemerals: z.int(),
      address: z.string().nullable(),
      member: z.string().nullable(),
    }),
  ),
  /** Only for `aclChange`. */
  clients: subtreeClients.optional(),
});
export type JobEffects = z.infer<typeof jobEffects>;

/** With `ifCheap`, watches are only listed if the members count few of them. */
export const jobEffectsQuery = z.object({ ifCheap: z.enum(['true', 'false']).optional() });
