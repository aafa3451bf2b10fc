import 'server-only';
import { sightOf, type Sight } from '@/lib/access/sight';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, type Actor } from './actor';
import { currentReach } from './decide';

/** What whoever asks sees of the cluster's tree. Everything, where nobody has to log in. */
export function currentSight(cluster: string, actor: Actor = currentActor()): Sight {
  return sightOf(currentReach(cluster, actor));
}

/** Refuses before anything is read what is neither seen nor leads to something: the same answer whether there is such a znode or not. */
export function requireShown(cluster: ClusterSettings, path: string): Sight {
  const sight = currentSight(cluster.id);
  if (sight.shows(path)) return sight;
  throw new ApiError('FORBIDDEN', `No role of yours has the right "read" for ${path}.`, {
    right: 'read',
    cluster: cluster.id,
  });
}
