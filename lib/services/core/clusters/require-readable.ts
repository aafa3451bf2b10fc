import 'server-only';
import { visibleRoots, type Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { currentVisibility, requireVisible } from '../access/visibility';
import { requirePath } from './views';
import { withApiErrors } from './failures';
import { clusterSession } from './sessions';

/** Fails before a download starts if the znode is missing, which would otherwise truncate the file. */
export async function requireReadable(cluster: ClusterSettings, path: string): Promise<void> {
  requirePath(path);
  const session = clusterSession(cluster);
  await withApiErrors(session, path, async () => {
    const { value } = await session.use().exists(path);
    if (value === null) throw new KeeperError('NONODE', { path });
  });
}

export interface VisibleSubtrees {
  readonly paths: readonly string[];
  readonly roots: readonly string[];
  readonly visibility: Visibility;
}

/** Returns the visible parts of these subtrees, for `walk`. Throws if a path is hidden or missing. */
export async function visibleSubtrees(
  cluster: ClusterSettings,
  paths: readonly string[],
): Promise<VisibleSubtrees> {
  const visibility = currentVisibility(cluster.id);
  for (const path of paths) {
    requirePath(path);
    requireVisible(cluster, path);
    if (visibility.sees(path)) await requireReadable(cluster, path);
  }
  return { paths, roots: paths.flatMap((path) => visibleRoots(visibility, path)), visibility };
}
