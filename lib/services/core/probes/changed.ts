import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { probeSoon } from './prober';
import { forgetTreeSummary } from './tree-summary';

/** Call this after the console changes a cluster, so that the overview reflects the change promptly. */
export function clusterChanged(cluster: ClusterSettings): void {
  forgetTreeSummary(cluster.id);
  probeSoon(cluster.id);
}
