import 'server-only';
import { restoreDefaults } from '@/lib/api/recorder';
import type { ClusterSettings } from '@/lib/config/settings';
import type { RecorderSettings, RestoreRetention } from '@/lib/data/history/recorder-messages';
import type { HistoryBounds } from '@/lib/data/history/writer';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { recorderAllowance } from '@/lib/services/core/disk/allowances';

/** How long a recorder keeps snapshots and logs: by the configuration file, or else by the choice made in the console. */

export function retentionOf({ id, history }: ClusterSettings): RestoreRetention {
  if (history.restore !== null) return history.restore;
  const row = journalDatabase()
    .prepare('SELECT hours, bytes FROM restoreRetention WHERE cluster = ?')
    .get(id);
  const { hours, bytes } = (row as RestoreRetention | undefined) ?? restoreDefaults;
  return { hours, bytes };
}

export function chooseRetention({ id }: ClusterSettings, { hours, bytes }: RestoreRetention): void {
  journalDatabase()
    .prepare('INSERT OR REPLACE INTO restoreRetention (cluster, hours, bytes) VALUES (?, ?, ?)')
    .run(id, hours, bytes);
}

/** The cluster's own limits, lowered by the disk budget. */
export function limitsOf(cluster: ClusterSettings): Pick<RecorderSettings, 'bounds' | 'retention'> {
  const { changes, restore } = recorderAllowance(cluster.id);
  const { hours, bytes } = retentionOf(cluster);
  return {
    bounds: { days: cluster.history.days, bytes: Math.min(cluster.history.bytes, changes.bytes) },
    retention: { hours, bytes: Math.min(bytes, restore.bytes) },
  };
}

/** Users' watches have the same limits once more, so that they never displace what the recorder has stored. */
export function watchBoundsOf({ id, history }: ClusterSettings): HistoryBounds {
  return { days: history.days, bytes: Math.min(history.bytes, recorderAllowance(id).watched.bytes) };
}
