import 'server-only';
import { rootsBelow, type Sight } from '@/lib/access/sight';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { currentSight, requireShown } from '../access/sight';
import { requirePath } from './views';
import { guarded } from './failures';
import { clusterSession } from './sessions';

/** Fails before a download starts if the znode is missing, which would otherwise truncate the file. */
export async function requireReadable(cluster: ClusterSettings, path: string): Promise<void> {
  requirePath(path);
  const session = clusterSession(cluster);
  await guarded(session, path, async () => {
    const { value } = await session.use().exists(path);
    if (value === null) throw new KeeperError('NONODE', { path });
  });
}

export interface SeenRoots {
  /** The requested paths. */
  readonly paths: readonly string[];
  readonly roots: readonly string[];
  readonly sight: Sight;
}

/** Returns the visible parts of these subtrees, for `walk`. Throws if a path is hidden or missing. */
export async function seenRoots(cluster: ClusterSettings, paths: readonly string[]): Promise<SeenRoots> {
  const sight = currentSight(cluster.id);
  for (const path of paths) {
    requirePath(path);
    requireShown(cluster, path);
    if (sight.sees(path)) await requireReadable(cluster, path);
  }
  return { paths, roots: paths.flatMap((path) => rootsBelow(sight, path)), sight };
}
