import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';

export function requireHistory(cluster: ClusterSettings): void {
  if (recordedHistoryOf(cluster).kept() !== null) return;
  throw new ApiError(
    'UNSUPPORTED',
    `Changes of ${cluster.id} are not recorded, so only those made in this console can be undone.`,
  );
}
