import 'server-only';
import path from 'node:path';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { JoinedHistory, watchesFolderName } from '@/lib/data/history/joined-history';
import { MemoryValues } from '@/lib/data/history/memory-values';
import { adoptWatchedHistory } from '@/lib/data/history/watched-folder';
import { tryWrite } from '@/lib/store/sqlite/disk-failure';
import { journalSafely } from './journal';
import { awaitsItsRows } from '../databases/ensembles';
import { journalDatabase } from '../databases/journal-database';
import { recorderOwners, recordersFolder, storeOwner, usedFolder } from '../databases/recorder-owners';

/** Never exists, so it reads as a cluster without a recording. */
const noFolder = '.none';

function folderName(id: string): string {
  const db = journalDatabase();
  if (awaitsItsRows(id)) return noFolder;
  const row = db.prepare<{ folder: string }>('SELECT folder FROM recorderFolders WHERE cluster = ?').get(id);
  if (row !== undefined) return row.folder;
  const owners = recorderOwners();
  let folder = [...owners].find(([, key]) => key === id)?.[0] ?? id;
  for (let count = 2; (owners.get(folder) ?? id) !== id; count += 1) folder = `${id}-${count}`;
  usedFolder(id).name = folder;
  // A full disk must not hide what was recorded.
  journalSafely(() => storeOwner(folder, id));
  return folder;
}

export const recorderFolder = ({ id, snapshot }: Pick<ClusterSettings, 'id' | 'snapshot'>): string =>
  snapshot
    ? path.join(snapshot.folder, 'recorder')
    : path.join(/* turbopackIgnore: true */ recordersFolder(), folderName(id));

export const watchesFolder = (cluster: ClusterSettings): string =>
  path.join(recorderFolder(cluster), watchesFolderName);

export const memoryValuesOf = perCluster(
  'memoryValues',
  (_: ClusterSettings) => new MemoryValues(),
  'forget',
);

export const recordedHistoryOf = perCluster(
  'recordedHistory',
  (cluster: ClusterSettings) => {
    // On a full disk, it is read where it is.
    tryWrite(() => adoptWatchedHistory(recorderFolder(cluster)));
    return new JoinedHistory(recorderFolder(cluster), memoryValuesOf(cluster));
  },
  (reader) => reader.close(),
  'databases',
);

/** Call this before a writer starts. It throws if the folder of an earlier release cannot be converted. */
export function prepareHistory(cluster: ClusterSettings): void {
  adoptWatchedHistory(recorderFolder(cluster));
  recordedHistoryOf(cluster).reload();
}
