import { withFile, type Disk } from './disk';
import { diskError } from './errors';
import { logsOn, snapshotsOn, type DataFile, type Folders, type SnapshotFile } from './files';
import { snappyMagic } from './snappy';
import { endMark } from './snapshot-format';

/**
 * Removes old snapshots, and the logs that only they need (Apache's PurgeTxnLog). Recovery from the oldest retained
 * snapshot must still work, so the log with its next transaction stays. As in Apache, the previous log also stays if
 * that transaction starts a file. Nothing is removed if there is no complete snapshot.
 *
 * A purge makes one call at a time, so it occupies one thread of the pool, however slow the disk is.
 */

/** The bytes that end a complete uncompressed snapshot, or begin a compressed one. */
const marks = { none: endMark, gz: Buffer.from([0x1f, 0x8b]), snappy: snappyMagic };

/** Apache's quick check that a snapshot is complete, without reading all of it. */
export function looksComplete(disk: Disk, snapshot: SnapshotFile): Promise<boolean> {
  return withFile(disk, snapshot.path, 'read', async (file) => {
    const size = await file.size();
    const { length } = marks[snapshot.compression];
    if (size < 10) return false;
    const bytes = Buffer.alloc(length);
    await file.read(bytes, 0, snapshot.compression === 'none' ? size - length : 0);
    return bytes.equals(marks[snapshot.compression]);
  });
}

/** Returns the files that recovery from the snapshot at `oldest` does not need: older logs and older snapshots. */
export async function purgeable(disk: Disk, folders: Folders, oldest: bigint): Promise<DataFile[]> {
  const logs = await logsOn(disk, folders.logDir);
  const firstLogKept = logs.findLastIndex((log) => log.zxid <= oldest);
  return [
    ...logs.slice(0, Math.max(firstLogKept, 0)),
    ...(await snapshotsOn(disk, folders.snapDir)).filter((snapshot) => snapshot.zxid < oldest),
  ];
}

/** Returns the zxid of a snapshot that is known to be readable, or null to remove nothing. */
export type ReadableSnapshot = () => Promise<bigint | null>;

/**
 * Keeps the newest `retainCount` (3 or more) complete snapshots. They may all be damaged, so it also keeps the one from
 * `readable`, which is asked only if there is something to remove. Yields each removed path, oldest first.
 */
export async function* purge(
  disk: Disk,
  folders: Folders,
  retainCount: number,
  readable?: ReadableSnapshot,
): AsyncGenerator<string> {
  const kept: SnapshotFile[] = [];
  for (const snapshot of (await snapshotsOn(disk, folders.snapDir)).reverse())
    if (kept.length < retainCount && (await looksComplete(disk, snapshot))) kept.push(snapshot);
  if (kept.length < retainCount) return;
  const oldest = kept.at(-1)!.zxid;
  let files = await purgeable(disk, folders, oldest);
  if (files.length > 0 && readable !== undefined) {
    const needed = await readable();
    if (needed === null) return;
    if (needed < oldest) files = await purgeable(disk, folders, needed);
  }
  for (const { path } of files) {
    try {
      await disk.remove(path);
    } catch (error) {
      throw diskError('Purging', path, error);
    }
    yield path;
  }
}
