import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { journal } from '@/lib/services/core/journal/journal';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';

/** Whether the list of changes may have a row for the znode. It searches no recording, so any recording counts. */
export function mayHaveHistory(cluster: ClusterSettings, path: string): boolean {
  try {
    // The answer must not reveal changes that the caller may not see.
    if (!currentVisibility(cluster.id).isWhole) return true;
    if (isFrozen(cluster) || recordedHistoryOf(cluster).exists) return true;
    const { changes, next } = journal().list(cluster.id, { path, below: '0', limit: 1 });
    return changes.length > 0 || next !== null;
  } catch {
    // A damaged history must not hide the znode. The list of changes reports the error.
    return true;
  }
}
