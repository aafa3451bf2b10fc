import 'server-only';
import { sightOf, type Sight } from '@/lib/access/sight';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, type Actor } from './actor';
import { currentReach } from './decide';

/** Returns the part of the tree that the caller can see. If no login is required, that is the whole tree. */
export function currentSight(cluster: string, actor: Actor = currentActor()): Sight {
  return sightOf(currentReach(cluster, actor));
}

/** Rejects a hidden path before anything is read, so the response does not reveal whether the znode exists. */
export function requireShown(cluster: ClusterSettings, path: string): Sight {
  const sight = currentSight(cluster.id);
  if (sight.shows(path)) return sight;
  throw new ApiError('FORBIDDEN', `You don't have the "read" permission for ${path}.`, {
    right: 'read',
    cluster: cluster.id,
  });
}
