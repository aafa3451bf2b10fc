import 'server-only';
import { parseStored } from '@/lib/base/stored-json';
import type { ClusterSettings } from '@/lib/config/settings';
import { isRehearsal } from '@/lib/config/standby';
import { awaitsItsRows } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { storedStrings } from '@/lib/services/core/databases/stored-values';

/** Decides which clusters are recorded: by the configuration file, or else by the choice made in the console. */

interface Row {
  readonly wanted: number;
  readonly subtrees: string | null;
}

function chosen({ id }: ClusterSettings): Row | undefined {
  return journalDatabase().prepare<Row>('SELECT wanted, subtrees FROM recorders WHERE cluster = ?').get(id);
}

/** Recording is on by default for the bundled members, and off for others. */
export function isWanted(cluster: ClusterSettings): boolean {
  if (awaitsItsRows(cluster.id) || isRehearsal()) return false;
  const row = chosen(cluster);
  return cluster.history.recorder ?? (row === undefined ? cluster.bundled : row.wanted === 1);
}

/** Returns the subtrees to watch if no leader can be followed, relative to the chroot. Empty means the whole tree. */
export function chosenSubtrees(cluster: ClusterSettings): readonly string[] {
  if (cluster.history.subtrees.length > 0) return cluster.history.subtrees;
  return parseStored(storedStrings, chosen(cluster)?.subtrees ?? '[]', 'list of recorded subtrees');
}

export function choose(cluster: ClusterSettings, on: boolean, subtrees: readonly string[]): void {
  journalDatabase()
    .prepare('INSERT OR REPLACE INTO recorders (cluster, wanted, subtrees) VALUES (?, ?, ?)')
    .run(cluster.id, on ? 1 : 0, JSON.stringify(subtrees));
}
