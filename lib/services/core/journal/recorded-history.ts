import 'server-only';
import path from 'node:path';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { HistoryReader } from '@/lib/data/history/reader';
import { journalSafely } from './journal';
import { awaitsItsRows } from '../databases/ensembles';
import { journalDatabase } from '../databases/journal-database';

/** The folder that a cluster uses, even if its row could not be written. */
export const usedFolder = perCluster(
  'usedRecorderFolder',
  (_: string) => ({ name: null as string | null }),
  'forget',
);

/** Never exists, so it reads as a cluster without a recording. */
const noFolder = '.none';

/**
 * A configured id can later refer to another ensemble (`databases/ensembles.ts`), so the folder name is stored in a row
 * that moves with the ensemble's other rows.
 */
function folderName(id: string): string {
  const db = journalDatabase();
  if (awaitsItsRows(id)) return noFolder;
  const row = db.prepare('SELECT folder FROM recorderFolders WHERE cluster = ?').get(id) as
    | { folder: string }
    | undefined;
  if (row !== undefined) return row.folder;
  const taken = new Set(
    (db.prepare('SELECT folder FROM recorderFolders').all() as { folder: string }[]).map(
      ({ folder }) => folder,
    ),
  );
  for (const other of consoleHost().settings.clusters)
    if (other.id !== id) taken.add(usedFolder.made(other.id)?.name ?? noFolder);
  let folder = usedFolder(id).name ?? id;
  for (let count = 2; taken.has(folder); count += 1) folder = `${id}-${count}`;
  usedFolder(id).name = folder;
  // A full disk must not hide what was recorded.
  journalSafely(() => db.prepare('INSERT INTO recorderFolders VALUES (?, ?)').run(id, folder));
  return folder;
}

export const recorderFolder = ({ id, snapshot }: Pick<ClusterSettings, 'id' | 'snapshot'>): string =>
  snapshot
    ? path.join(snapshot.folder, 'recorder')
    : path.join(consoleHost().settings.dataDir, 'console', 'recorder', folderName(id));

export const recordedHistoryOf = perCluster(
  'recordedHistory',
  (cluster: ClusterSettings) => new HistoryReader(path.join(recorderFolder(cluster), 'changes')),
  (reader) => reader.close(),
  'databases',
);
