import 'server-only';
import { visibilityOf, type Visibility } from '@/lib/access/visibility';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor, type Actor } from './actor';
import { currentPermissions } from './decide';

/** Returns the part of the tree that the caller can see. If no login is required, that is the whole tree. */
export function currentVisibility(cluster: string, actor: Actor = currentActor()): Visibility {
  return visibilityOf(currentPermissions(cluster, actor));
}

/** Rejects a hidden path before anything is read, so the response does not reveal whether the znode exists. */
export function requireVisible(cluster: ClusterSettings, path: string): Visibility {
  const visibility = currentVisibility(cluster.id);
  if (visibility.showsName(path)) return visibility;
  throw new ApiError('FORBIDDEN', `You don't have the "read" permission for ${path}.`, {
    right: 'read',
    cluster: cluster.id,
  });
}
