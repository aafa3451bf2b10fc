import { systemDisk, withFile, type Disk } from './disk';
import { diskError } from './errors';
import { listLogs, listSnapshots, type DataFile, type Folders, type SnapshotFile } from './files';
import { snappyMagic } from './snappy';
import { endMark } from './snapshot-format';

/**
 * Removes old snapshots, and the logs that only they need (Apache's PurgeTxnLog). Recovery from the oldest retained
 * snapshot must still work, so the log with its next transaction stays. As in Apache, the previous log also stays if
 * that transaction starts a file. Nothing is removed if there is no complete snapshot.
 */

/** The bytes that end a complete uncompressed snapshot, or begin a compressed one. */
const marks = { none: endMark, gz: Buffer.from([0x1f, 0x8b]), snappy: snappyMagic };

/** Apache's quick check that a snapshot is complete, without reading all of it. */
export function looksComplete(snapshot: SnapshotFile, disk: Disk = systemDisk): boolean {
  return withFile(disk, snapshot.path, 'read', (file) => {
    const size = file.size();
    const { length } = marks[snapshot.compression];
    if (size < 10) return false;
    const bytes = Buffer.alloc(length);
    file.read(bytes, 0, snapshot.compression === 'none' ? size - length : 0);
    return bytes.equals(marks[snapshot.compression]);
  });
}

/** Returns the files that recovery from `kept` (oldest first) does not need: older snapshots and older logs. */
export function purgeable(
  folders: Folders,
  kept: readonly SnapshotFile[],
  disk: Disk = systemDisk,
): DataFile[] {
  const oldest = kept[0]?.zxid;
  if (oldest === undefined) return [];
  const logs = listLogs(folders.logDir, disk);
  const firstLogKept = logs.findLastIndex((log) => log.zxid <= oldest);
  return [
    ...logs.slice(0, Math.max(firstLogKept, 0)),
    ...listSnapshots(folders.snapDir, disk).filter((snapshot) => snapshot.zxid < oldest),
  ];
}

/** Keeps the newest `retainCount` (3 or more) complete snapshots. Returns the removed paths, oldest first. */
export function purge(folders: Folders, retainCount: number, disk: Disk = systemDisk): string[] {
  const kept = listSnapshots(folders.snapDir, disk)
    .filter((snapshot) => looksComplete(snapshot, disk))
    .slice(-retainCount);
  if (kept.length < retainCount) return [];
  const removed = purgeable(folders, kept, disk);
  for (const file of removed) {
    try {
      disk.remove(file.path);
    } catch (error) {
      throw diskError('Purging', file.path, error);
    }
  }
  return removed.map((file) => file.path);
}
