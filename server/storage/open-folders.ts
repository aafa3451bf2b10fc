import fs from 'node:fs';
import path from 'node:path';
import { syncFolderNow } from '@/lib/store/files/durable-file';
import { listLogs, listSnapshots } from './blocking';
import { diskError, FolderAccessError, StorageError } from './errors';
import type { Folders } from './files';

/** Prepares the data folders when a server starts. These calls block. */

const versionFolder = 'version-2';

/** Syncs the folders from `above` down to the parent of the new `folder`, so their entries survive a power loss. */
function syncNames(above: string, folder: string): void {
  for (let at = folder; at.length > above.length;) {
    at = path.dirname(at);
    syncFolderNow(at);
  }
}

function makeFolder(root: string, key: string, autocreate: boolean): string {
  const folder = path.join(root, versionFolder);
  if (fs.existsSync(folder)) {
    if (!fs.statSync(folder).isDirectory())
      throw new FolderAccessError(`${folder} (${key}) is not a directory.`);
  } else if (!autocreate) {
    throw new FolderAccessError(
      `${folder} (${key}) does not exist and zookeeper.datadir.autocreate is false: create it, or allow the server to.`,
      { exception: `DatadirException: Missing data directory ${folder}` },
    );
  }
  try {
    const firstMade = fs.mkdirSync(folder, { recursive: true });
    if (firstMade !== undefined) syncNames(path.resolve(path.dirname(firstMade)), path.resolve(folder));
    fs.accessSync(folder, fs.constants.R_OK | fs.constants.W_OK | fs.constants.X_OK);
  } catch (error) {
    const failure = diskError(`Preparing the ${key}`, folder, error);
    if (['ENOSPC', 'EDQUOT', 'EIO'].includes((error as NodeJS.ErrnoException).code ?? '')) throw failure;
    const what = fs.existsSync(folder) ? 'Cannot write to' : 'Unable to create';
    const system = failure.exception === undefined ? '' : ` (${failure.exception})`;
    const exception = `DatadirException: ${what} data directory ${folder}${system}`;
    throw new FolderAccessError(failure.message, { cause: error, exception });
  }
  return folder;
}

/** Returns null if `openFolders` would have to create a folder, or would refuse it. Writes nothing. */
export function existingFolders(dataDir: string, dataLogDir: string): Folders | null {
  try {
    return openFolders(dataDir, dataLogDir, false);
  } catch (error) {
    if (error instanceof StorageError) return null;
    throw error;
  }
}

/** Creates or checks the folders. Snapshots in the log folder, or the reverse, indicate a wrong configuration. */
export function openFolders(dataDir: string, dataLogDir: string, autocreate: boolean): Folders {
  const snapDir = makeFolder(dataDir, 'dataDir', autocreate);
  const logDir = makeFolder(dataLogDir, 'dataLogDir', autocreate);
  if (fs.realpathSync(snapDir) === fs.realpathSync(logDir)) return { snapDir, logDir: snapDir };
  const strayLog = listLogs(snapDir)[0];
  const straySnapshot = listSnapshots(logDir)[0];
  if (strayLog !== undefined) {
    throw new FolderAccessError(
      `${strayLog.path} is a transaction log in the snapshot folder: dataDir and dataLogDir are different, so logs belong in ${logDir}. Move it there, or set dataLogDir as it was when it was written.`,
      { exception: 'SnapDirContentCheckException: Snapshot directory has log files' },
    );
  }
  if (straySnapshot !== undefined) {
    throw new FolderAccessError(
      `${straySnapshot.path} is a snapshot in the transaction-log folder: dataDir and dataLogDir are different, so snapshots belong in ${snapDir}. Move it there, or set dataDir as it was when it was written.`,
      { exception: 'LogDirContentCheckException: Log directory has snapshot files' },
    );
  }
  return { snapDir, logDir };
}
