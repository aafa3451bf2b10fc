import 'server-only';
import { rootsBelow, type Sight } from '@/lib/access/sight';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeeperError } from '@/lib/protocol/errors';
import { currentSight, requireShown } from '../access/sight';
import { requirePath } from './views';
import { guarded } from './failures';
import { clusterSession } from './sessions';

/** Refuses before the first byte is sent what would only end in a file cut off. */
export async function requireReadable(cluster: ClusterSettings, path: string): Promise<void> {
  requirePath(path);
  const session = clusterSession(cluster);
  await guarded(session, path, async () => {
    const { value } = await session.use().exists(path);
    if (value === null) throw new KeeperError('NONODE', { path });
  });
}

export interface SeenRoots {
  /** What was asked for. */
  readonly paths: readonly string[];
  readonly roots: readonly string[];
  readonly sight: Sight;
}

/** What whoever asks may read of these subtrees, for `walk`. Refuses what they do not see, or what is not there. */
export async function seenRoots(cluster: ClusterSettings, paths: readonly string[]): Promise<SeenRoots> {
  const sight = currentSight(cluster.id);
  for (const path of paths) {
    requirePath(path);
    requireShown(cluster, path);
    if (sight.sees(path)) await requireReadable(cluster, path);
  }
  return { paths, roots: paths.flatMap((path) => rootsBelow(sight, path)), sight };
}
