import 'server-only';
import { parseStored } from '@/lib/base/stored-json';
import type { ClusterSettings } from '@/lib/config/settings';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { storedStrings } from '@/lib/services/core/databases/stored-values';

/** Whose changes are recorded, by the configuration file, else by what somebody chose on the page. */

interface Row {
  readonly wanted: number;
  readonly subtrees: string | null;
}

function chosen({ id }: ClusterSettings): Row | undefined {
  return journalDatabase().prepare('SELECT wanted, subtrees FROM recorders WHERE cluster = ?').get(id) as
    Row | undefined;
}

/** The bundled members' changes are recorded unless somebody does not want that; others' only where somebody does. */
export function isWanted(cluster: ClusterSettings): boolean {
  const row = chosen(cluster);
  return cluster.history.recorder ?? (row === undefined ? cluster.bundled : row.wanted === 1);
}

/** What is watched where no leader can be followed; empty for everything. Below the chroot. */
export function chosenSubtrees(cluster: ClusterSettings): readonly string[] {
  if (cluster.history.subtrees.length > 0) return cluster.history.subtrees;
  return parseStored(storedStrings, chosen(cluster)?.subtrees ?? '[]', 'list of recorded subtrees');
}

export function choose(cluster: ClusterSettings, on: boolean, subtrees: readonly string[]): void {
  journalDatabase()
    .prepare('INSERT OR REPLACE INTO recorders (cluster, wanted, subtrees) VALUES (?, ?, ?)')
    .run(cluster.id, on ? 1 : 0, JSON.stringify(subtrees));
}
