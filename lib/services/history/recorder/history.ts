import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterHistory } from '@/lib/services/core/journal/recorded-history';

export function requireHistory(cluster: ClusterSettings): void {
  if (clusterHistory(cluster).kept() !== null) return;
  throw new ApiError(
    'UNSUPPORTED',
    `Changes of ${cluster.id} are not recorded, so only those made in this console can be undone.`,
  );
}
