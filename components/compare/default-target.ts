import { isSafeDefault } from '@/components/ui/cluster-options';
import type { ClusterInfo } from '@/lib/api/clusters';
import type { ComparedSide } from '@/lib/api/comparisons';
import { isLive } from './direction';

/**
 * Returns the default right side: the same path in a cluster to which a sync is harmless. If there is none, the
 * cluster is empty, so that the user has to choose it.
 */
export function defaultTarget(
  left: ComparedSide,
  pageCluster: string,
  clusters: readonly Pick<ClusterInfo, 'id' | 'production' | 'refusesChanges'>[],
): ComparedSide {
  const path = left.kind === 'tree' ? left.path : '/';
  if (clusters.length < 2) return { kind: 'tree', cluster: pageCluster, path };
  const own = left.kind === 'upload' ? pageCluster : left.cluster;
  const safe = clusters.filter(isSafeDefault).map(({ id }) => id);
  // A backup or an earlier time belongs to its own cluster, and a live subtree is compared with another one.
  const cluster = safe.find((id) => (id === own) !== isLive(left)) ?? '';
  return { kind: 'tree', cluster, path };
}
