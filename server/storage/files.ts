import path from 'node:path';
import { whenDone, withFile, type Disk } from './disk';
import { diskError } from './errors';

/**
 * The data folders and file names (Apache's FileTxnSnapLog and Util). `dataLogDir/version-2/log.<hex>` is named after
 * its first txn, and `dataDir/version-2/snapshot.<hex>[.gz|.snappy]` after the zxid at which writing began.
 */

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

async function namesIn(disk: Disk, folder: string): Promise<string[]> {
  try {
    return await disk.list(folder);
  } catch (error) {
    throw diskError('Listing', folder, error);
  }
}

const byZxid = (left: DataFile, right: DataFile): number =>
  left.zxid < right.zxid ? -1 : left.zxid > right.zxid ? 1 : 0;

/** Picks the logs from a folder's names, oldest first. */
export function logsAmong(logDir: string, names: readonly string[]): DataFile[] {
  return names
    .flatMap((name) => {
      const match = logPattern.exec(name);
      return match === null ? [] : [{ path: path.join(logDir, name), zxid: fromHex(match[1]!) }];
    })
    .sort(byZxid);
}

/** Picks the snapshots from a folder's names, oldest first. */
export function snapshotsAmong(snapDir: string, names: readonly string[]): SnapshotFile[] {
  return names
    .flatMap((name) => {
      const match = snapshotPattern.exec(name);
      if (match === null) return [];
      const compression = (match[2]?.toLowerCase() ?? 'none') as SnapshotCompression;
      return [{ path: path.join(snapDir, name), zxid: fromHex(match[1]!), compression }];
    })
    .sort(byZxid);
}

export const logsOn = async (disk: Disk, logDir: string): Promise<DataFile[]> =>
  logsAmong(logDir, await namesIn(disk, logDir));

export const snapshotsOn = async (disk: Disk, snapDir: string): Promise<SnapshotFile[]> =>
  snapshotsAmong(snapDir, await namesIn(disk, snapDir));

/** Lists files such as `log.5.gz` or `snapshot.5.bak` that have no regular file with the same zxid, oldest first. */
export async function renamedOn(disk: Disk, folder: string, kind: 'log' | 'snapshot'): Promise<DataFile[]> {
  const names = await namesIn(disk, folder);
  const regular = kind === 'log' ? logsAmong(folder, names) : snapshotsAmong(folder, names);
  const renamed: DataFile[] = [];
  for (const name of names) {
    const match = renamedPattern.exec(name);
    if (match?.[1] !== kind) continue;
    const file = { path: path.join(folder, name), zxid: fromHex(match[2]!) };
    if (regular.some(({ zxid }) => zxid === file.zxid)) continue;
    if (((await disk.stat(file.path))?.size ?? 0) > 0) renamed.push(file);
  }
  return renamed.sort(byZxid);
}

export async function removeUnfinished(disk: Disk, snapDir: string): Promise<void> {
  for (const name of await namesIn(disk, snapDir)) {
    if (unfinishedPattern.test(name)) await disk.remove(path.join(snapDir, name));
  }
}

/** Truncates a file durably. `what` begins the error message. */
export async function truncateFile(file: string, bytes: number, what: string, disk: Disk): Promise<void> {
  try {
    await withFile(disk, file, 'update', async (open) => {
      await open.resize(bytes);
      await whenDone((done) => open.sync(done));
    });
  } catch (error) {
    throw diskError(what, file, error);
  }
}

/** Removes a file durably. `what` begins the error message. */
export async function removeFile(file: string, what: string, disk: Disk): Promise<void> {
  try {
    await disk.remove(file);
    await whenDone((done) => disk.syncFolder(path.dirname(file), done));
  } catch (error) {
    throw diskError(what, file, error);
  }
}
