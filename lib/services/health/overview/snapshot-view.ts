import 'server-only';
import { isDamage, type SnapshotView } from '@/lib/api/snapshots';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { noteText } from '@/lib/snapshot/note-text';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';

/** Returns undefined for other clusters. The figures and notes would reveal something about hidden znodes. */
export function snapshotView(cluster: ClusterSettings): SnapshotView | undefined {
  const snapshot = cluster.snapshot && openedSnapshot(cluster);
  if (!snapshot) return undefined;
  const { origin, name, openedAt, failure, history, facts } = snapshot;
  const seesAll = currentPermissions(cluster.id).hasAll('read');
  const notes = facts.notes.map((note) => ({ ...note, isDamage: isDamage(note), text: noteText(note) }));
  return {
    mode: cluster.snapshot!.mode,
    origin,
    name,
    openedAt,
    at: facts.at,
    isDamaged: facts.notes.some(isDamage),
    failure,
    history: seesAll ? history : { ...history, transactions: 0 },
    facts: seesAll ? { ...facts, notes } : null,
  };
}
