import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isStream } from '@/lib/command/file-names';
import { logMagic } from '@/lib/protocol/txn';
import { beginsWith, headOf } from '@/server/source/data-files';
import { withCompression } from '@/server/source/find';
import { readLog } from '@/server/storage/blocking';
import { isMissing } from '@/server/storage/disk';
import { StorageError } from '@/server/storage/errors';
import { logsAmong, snapshotsAmong, type DataFile, type Folders } from '@/server/storage/files';
import { heldDisk, heldFile, holdFile, holdNames, type HeldFile } from '@/server/storage/held-files';
import { looksComplete } from '@/server/storage/purge';
import { checkSnapshot } from '@/server/storage/snapshot-check';
import { SnapshotDamage } from '@/server/storage/snapshot-reader';
import { folderUse } from '../folder-use';

/**
 * Holds a data folder as it is now, so that every later read sees the same files, whatever a server does meanwhile.
 *
 * Servers only append, one log at a time. So the bytes before the last one that is not zero are final, and the cut there
 * is a state that a crash could have left. If a server is seen at work, the unfinished part is left out too: half an
 * entry, a log without an entry, and a snapshot that is incomplete or ahead of the logs. Nothing else is hidden.
 */

/** Of each kind, the newest ones. A folder with more is not being purged, and descriptors are limited. */
const heldFilesMax = 400;
const listingsMax = 10;
const scanBytes = 1 << 20;
/** A server that this system does not show is noticed only if it writes again within this time. */
const quietMs = 200;
/** An incomplete snapshot or entry that has not changed for this long is damaged, even if a server runs. */
const stallMsMax = 60_000;

/** Returns the offset after the last byte that is not zero. It scans backwards, so a writer cannot outrun it. */
function writtenBytesOf(fd: number): number {
  const bytes = Buffer.allocUnsafe(scanBytes);
  const zeros = Buffer.alloc(scanBytes);
  for (let end = fs.fstatSync(fd).size; end > 0; end -= scanBytes) {
    const start = Math.max(end - scanBytes, 0);
    const read = bytes.subarray(0, fs.readSync(fd, bytes, 0, end - start, start));
    if (!read.equals(zeros.subarray(0, read.length)))
      return start + read.findLastIndex((byte) => byte !== 0) + 1;
  }
  return 0;
}

/** The readers report a folder that cannot be listed. */
function namesOrNull(folder: string): string[] | null {
  try {
    return fs.readdirSync(folder).sort();
  } catch {
    return null;
  }
}

const nameOf = (file: DataFile): string => path.basename(file.path);

function replaced(
  names: readonly string[],
  present: readonly DataFile[],
  held: readonly DataFile[],
): string[] {
  return [...new Set(names).difference(new Set(present.map(nameOf))), ...held.map(nameOf)];
}

class HeldData implements Disposable {
  /** The snapshot that the server is writing, and that the readers do not see. */
  unfinishedSnapshot: string | null = null;
  /** Whether a server was seen at work. Null if nothing looked unfinished. */
  isUsed: boolean | null = null;
  private stack = new DisposableStack();
  /** The cut of the newest log, before any entry was left out. */
  private cut: { readonly fd: number; readonly bytes: number } | null = null;

  constructor(private readonly folders: readonly string[]) {}

  [Symbol.dispose](): void {
    this.stack.dispose();
  }

  /** Returns false if the file has been purged. The readers report any other error. */
  private open(file: string, isNewestLog: boolean): boolean {
    try {
      if (!fs.statSync(file).isFile()) return true;
      const fd = this.stack.adopt(fs.openSync(file, 'r'), fs.closeSync);
      const writtenBytes = isNewestLog ? writtenBytesOf(fd) : Infinity;
      if (isNewestLog) this.cut = { fd, bytes: writtenBytes };
      this.stack.use(holdFile(file, { fd, stats: fs.fstatSync(fd), writtenBytes, isAppended: false }));
      return true;
    } catch (error) {
      // A link without a target is an error too.
      return !isMissing(error) || fs.lstatSync(file, { throwIfNoEntry: false }) !== undefined;
    }
  }

  /** Returns the listed files that are still there. */
  private openAll<File extends DataFile>(listed: readonly File[], areLogs: boolean): File[] {
    const first = listed.length - heldFilesMax;
    return listed.filter((file, at) => at < first || this.open(file.path, areLogs && file === listed.at(-1)));
  }

  /** Snapshots come first, so that the logs reach at least as far. A purge meanwhile makes it start again. */
  private openFolders({ snapDir, logDir }: Folders): { snapshots: DataFile[]; logs: DataFile[] } {
    const listSnapshots = () => snapshotsAmong(snapDir, namesOrNull(snapDir) ?? []);
    const listLogs = () => logsAmong(logDir, namesOrNull(logDir) ?? []);
    const pathsOf = (files: readonly DataFile[]): string => files.map((file) => file.path).join();
    for (let listings = 1; ; listings += 1) {
      const snapshots = this.openAll(listSnapshots(), false);
      const listedLogs = listLogs();
      const hasAllSnapshots = pathsOf(listSnapshots()) === pathsOf(snapshots);
      const logs = this.openAll(listedLogs, true);
      // A listing can miss a file that is created meanwhile. Logs after the newest one do not matter.
      const hasAllLogs = pathsOf(listLogs().slice(0, listedLogs.length)) === pathsOf(logs);
      if ((hasAllSnapshots && hasAllLogs) || listings === listingsMax) return { snapshots, logs };
      this.stack.dispose();
      this.stack = new DisposableStack();
      this.cut = null;
    }
  }

  /** Whether `held` or the newest log has grown since the cut. */
  private async grows(held: HeldFile): Promise<boolean> {
    const { cut } = this;
    const hasGrown = (): boolean =>
      fs.fstatSync(held.fd).size > held.stats.size || (cut !== null && writtenBytesOf(cut.fd) > cut.bytes);
    if (hasGrown()) return true;
    const waitMs = Math.min(held.stats.mtimeMs + quietMs - Date.now(), quietMs);
    if (waitMs > 0) await delay(waitMs);
    return waitMs > 0 && hasGrown();
  }

  private async isServerAtWork(held: HeldFile): Promise<boolean> {
    if (this.isUsed === true || (await this.grows(held))) return (this.isUsed = true);
    return (this.isUsed ??= folderUse(this.folders).state === 'used');
  }

  /** Windows may not update the time of an open file, so the content must be unchanged too. */
  private async hasStalled(held: HeldFile): Promise<boolean> {
    if (Date.now() - held.stats.mtimeMs <= stallMsMax) return false;
    await delay(quietMs);
    return !(await this.grows(held));
  }

  /** Leaves out half an entry. Returns the last zxid, 'empty' for a log that is just being begun, or null if unknown. */
  private async settleLog(file: string): Promise<bigint | 'empty' | null> {
    const held = heldFile(file);
    if (held === undefined) return null;
    let last: bigint | null = null;
    let end;
    try {
      end = readLog(file, (_, zxid) => void (last = zxid), true);
    } catch (error) {
      if (error instanceof StorageError) return null;
      throw error;
    }
    if ((end.entries > 0 && !end.isTorn) || !(await this.isServerAtWork(held))) return last;
    if (end.isTorn && (await this.hasStalled(held))) return last;
    held.isAppended = true;
    if (end.isGuess) return null;
    held.writtenBytes = Math.min(held.writtenBytes, end.offset);
    return last ?? 'empty';
  }

  /** Apache writes a snapshot under its final name. Any server may apply transactions before its own log has them. */
  private async isUnfinished(file: DataFile, logged: bigint | null): Promise<boolean> {
    const held = heldFile(file.path);
    if (held === undefined || Date.now() - held.stats.mtimeMs > stallMsMax) return false;
    const snapshot = withCompression(file);
    try {
      const end = await checkSnapshot(snapshot);
      if (logged === null || end <= logged || end <= file.zxid) return false;
    } catch (error) {
      if (!(error instanceof SnapshotDamage)) return false;
      const hasEnd = snapshot.compression === 'none' && (await looksComplete(heldDisk, snapshot));
      if (hasEnd) return fs.fstatSync(held.fd).size > held.stats.size;
    }
    return this.isServerAtWork(held);
  }

  async holdFolders(folders: Folders): Promise<void> {
    const { snapshots, logs } = this.openFolders(folders);
    let logged = logs.length === 0 ? null : await this.settleLog(logs.at(-1)!.path);
    if (logged === 'empty') logged = logs.pop()!.zxid - 1n;
    const newest = snapshots.at(-1);
    // A member that got its tree from a leader has no log that leads to it.
    const reached = logs.length > 0 && snapshots.length > 1 ? logged : null;
    if (newest !== undefined && (await this.isUnfinished(newest, reached)))
      this.unfinishedSnapshot = snapshots.pop()!.path;
    for (const folder of new Set([folders.snapDir, folders.logDir])) {
      let names = namesOrNull(folder);
      if (names === null) continue;
      if (folder === folders.snapDir) names = replaced(names, snapshotsAmong(folder, names), snapshots);
      if (folder === folders.logDir) names = replaced(names, logsAmong(folder, names), logs);
      this.stack.use(holdNames(folder, names));
    }
  }

  async holdFile(file: string): Promise<void> {
    const names = namesOrNull(path.dirname(file)) ?? [];
    const isNewest = (files: readonly DataFile[]): boolean => files.at(-1)?.path === path.basename(file);
    const isNewestLog = isNewest(logsAmong('', names));
    // A server has finished all other files. Under another name, such as that of a link, only growth counts.
    if (!isNewestLog && !isNewest(snapshotsAmong('', names))) this.isUsed = false;
    const isLog = isNewestLog || beginsWith(headOf(file), logMagic);
    this.open(file, isLog);
    if (isLog) return void (await this.settleLog(file));
    if (await this.isUnfinished({ path: file, zxid: 0n }, null))
      throw new StorageError(
        `A server is still writing ${file}. Name an older snapshot, or try again later.`,
      );
  }
}

/** Holds a server's two folders, or one log or snapshot. Anything else is left to its reader. */
export async function holdData(place: Folders | string): Promise<HeldData> {
  const isOneFile = typeof place === 'string';
  const held = new HeldData(isOneFile ? [path.dirname(place)] : [place.snapDir, place.logDir]);
  try {
    if (!isOneFile) await held.holdFolders(place);
    else if (!isStream(place) && isReadableFile(place)) await held.holdFile(place);
    return held;
  } catch (error) {
    held[Symbol.dispose]();
    throw error;
  }
}

function isReadableFile(file: string): boolean {
  try {
    fs.accessSync(file, fs.constants.R_OK);
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}
