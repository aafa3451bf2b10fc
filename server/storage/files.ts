import fs from 'node:fs';
import path from 'node:path';
import { syncFolderNow } from '@/lib/store/files/durable-file';
import { systemDisk, withFile, type Disk } from './disk';
import { diskError, StorageError } from './errors';

/**
 * The data folders and file names (Apache's FileTxnSnapLog and Util). `dataLogDir/version-2/log.<hex>` is named after
 * its first txn, and `dataDir/version-2/snapshot.<hex>[.gz|.snappy]` after the zxid at which writing began.
 */

const versionFolder = 'version-2';

export interface Folders {
  /** `…/version-2` with the snapshots. */
  readonly snapDir: string;
  /** `…/version-2` with the logs; may be the same folder. */
  readonly logDir: string;
}

export interface DataFile {
  readonly path: string;
  readonly zxid: bigint;
}

export type SnapshotCompression = 'none' | 'gz' | 'snappy';
export interface SnapshotFile extends DataFile {
  readonly compression: SnapshotCompression;
}

export function logFileName(zxid: bigint): string {
  return `log.${BigInt.asUintN(64, zxid).toString(16)}`;
}

export function snapshotFileName(zxid: bigint, compression: SnapshotCompression): string {
  return `snapshot.${BigInt.asUintN(64, zxid).toString(16)}${compression === 'none' ? '' : `.${compression}`}`;
}

/** The temporary name of an incomplete snapshot. The leading dot makes Apache ignore it. */
export function unfinishedSnapshotName(zxid: bigint): string {
  return `.snapshot.${BigInt.asUintN(64, zxid).toString(16)}.unfinished`;
}

/** The file that records which process uses a folder. */
export const lockName = 'zoodeck.lock';

const logPattern = /^log\.([0-9a-f]{1,16})$/i;
const snapshotPattern = /^snapshot\.([0-9a-f]{1,16})(?:\.(gz|snappy))?$/i;
const renamedPattern = /^(log|snapshot)\.([0-9a-f]{1,16})[^0-9a-zA-Z]/;
const unfinishedPattern = /^\.snapshot\.[0-9a-f]{1,16}\.unfinished$/;

function fromHex(text: string): bigint {
  return BigInt.asIntN(64, BigInt(`0x${text}`));
}

function names(folder: string, disk: Disk): string[] {
  try {
    return disk.list(folder);
  } catch (error) {
    throw diskError('Listing', folder, error);
  }
}

const byZxid = (left: DataFile, right: DataFile): number =>
  left.zxid < right.zxid ? -1 : left.zxid > right.zxid ? 1 : 0;

/** Lists the logs, oldest first. */
export function listLogs(logDir: string, disk: Disk = systemDisk): DataFile[] {
  return names(logDir, disk)
    .flatMap((name) => {
      const match = logPattern.exec(name);
      return match === null ? [] : [{ path: path.join(logDir, name), zxid: fromHex(match[1]!) }];
    })
    .sort(byZxid);
}

/** Lists the snapshots, oldest first. */
export function listSnapshots(snapDir: string, disk: Disk = systemDisk): SnapshotFile[] {
  return names(snapDir, disk)
    .flatMap((name) => {
      const match = snapshotPattern.exec(name);
      if (match === null) return [];
      const compression = (match[2]?.toLowerCase() ?? 'none') as SnapshotCompression;
      return [{ path: path.join(snapDir, name), zxid: fromHex(match[1]!), compression }];
    })
    .sort(byZxid);
}

/** Lists files such as `log.5.gz` or `snapshot.5.bak` that have no regular file with the same zxid, oldest first. */
export function listRenamed(folder: string, kind: 'log' | 'snapshot', disk: Disk): DataFile[] {
  const regular = kind === 'log' ? listLogs(folder, disk) : listSnapshots(folder, disk);
  return names(folder, disk)
    .flatMap((name) => {
      const match = renamedPattern.exec(name);
      return match?.[1] === kind ? [{ path: path.join(folder, name), zxid: fromHex(match[2]!) }] : [];
    })
    .filter((file) => !regular.some(({ zxid }) => zxid === file.zxid) && disk.stat(file.path).size > 0)
    .sort(byZxid);
}

/** Returns the size of all files below `folder`, or 0 if it is unreadable. Omits the lock, which Apache lacks. */
export function folderBytes(folder: string): number {
  let total = 0;
  try {
    for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
      const full = path.join(folder, entry.name);
      if (entry.isDirectory()) total += folderBytes(full);
      else if (entry.isFile() && entry.name !== lockName) total += fs.statSync(full).size;
    }
  } catch {
    // A file was purged during the count.
  }
  return total;
}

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
    if (!fs.statSync(folder).isDirectory()) throw new StorageError(`${folder} (${key}) is not a directory.`);
  } else if (!autocreate) {
    throw new StorageError(
      `${folder} (${key}) does not exist and zookeeper.datadir.autocreate is false: create it, or allow the server to.`,
    );
  }
  try {
    const firstMade = fs.mkdirSync(folder, { recursive: true });
    if (firstMade !== undefined) syncNames(path.resolve(path.dirname(firstMade)), path.resolve(folder));
    fs.accessSync(folder, fs.constants.R_OK | fs.constants.W_OK | fs.constants.X_OK);
  } catch (error) {
    throw diskError(`Preparing the ${key}`, folder, error);
  }
  return folder;
}

/** Creates or checks the folders. Snapshots in the log folder, or the reverse, indicate a wrong configuration. */
export function openFolders(dataDir: string, dataLogDir: string, autocreate: boolean): Folders {
  const snapDir = makeFolder(dataDir, 'dataDir', autocreate);
  const logDir = makeFolder(dataLogDir, 'dataLogDir', autocreate);
  if (fs.realpathSync(snapDir) === fs.realpathSync(logDir)) return { snapDir, logDir: snapDir };
  const strayLog = listLogs(snapDir)[0];
  const straySnapshot = listSnapshots(logDir)[0];
  if (strayLog !== undefined) {
    throw new StorageError(
      `${strayLog.path} is a transaction log in the snapshot folder: dataDir and dataLogDir are different, so logs belong in ${logDir}. Move it there, or set dataLogDir as it was when it was written.`,
    );
  }
  if (straySnapshot !== undefined) {
    throw new StorageError(
      `${straySnapshot.path} is a snapshot in the transaction-log folder: dataDir and dataLogDir are different, so snapshots belong in ${snapDir}. Move it there, or set dataDir as it was when it was written.`,
    );
  }
  return { snapDir, logDir };
}

export function removeUnfinished(snapDir: string, disk: Disk = systemDisk): void {
  for (const name of names(snapDir, disk)) {
    if (unfinishedPattern.test(name)) disk.remove(path.join(snapDir, name));
  }
}

/** Truncates a file durably. `what` begins the error message. */
export function truncateFile(file: string, bytes: number, what: string, disk: Disk): void {
  try {
    withFile(disk, file, 'update', (open) => {
      open.resize(bytes);
      open.syncNow();
    });
  } catch (error) {
    throw diskError(what, file, error);
  }
}

/** Removes a file durably. `what` begins the error message. */
export function removeFile(file: string, what: string, disk: Disk): void {
  try {
    disk.remove(file);
    disk.syncFolderNow(path.dirname(file));
  } catch (error) {
    throw diskError(what, file, error);
  }
}
