import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterLenses } from './rounds';
import type { SystemFinding } from './system-findings';

/** The lens findings that need action. They become problems of the cluster. */
export const systemFindings = (cluster: ClusterSettings): readonly SystemFinding[] =>
  clusterLenses.made(cluster.id)?.findings ?? [];
