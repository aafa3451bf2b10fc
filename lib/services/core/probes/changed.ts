import 'server-only';
import { Listeners } from '@/lib/base/store';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';

/** Notified after the console changes a cluster. The probes subscribe here, so that every route need not import them. */
export const changeListeners = perCluster('change listeners', (_cluster: ClusterSettings) => new Listeners());

/** Call this after the console changes a cluster, so that the overview reflects the change promptly. */
export function clusterChanged(cluster: ClusterSettings): void {
  changeListeners.made(cluster.id)?.notify();
}
