import { formatZxid } from '@/lib/protocol/zxid';
import { systemDisk, type Disk } from './disk';
import { StorageError } from './errors';
import { listLogs, listSnapshots, type Folders, truncateFile, removeFile } from './files';
import { readLog } from './log-reader';
import { fileHeaderBytes } from '@/lib/protocol/txn';

/**
 * Removes the transactions after `zxid` (Zab's TRUNC). Files are removed newest first, so a crash can leave a history
 * that is too long, but never one with a hole. Returns the last zxid that remains. That is lower than `zxid` if only a
 * later snapshot contained `zxid` (a snapshot from a leader that had more than the ensemble kept).
 */
export function truncateAfter(folders: Folders, zxid: bigint, disk: Disk = systemDisk): bigint {
  const lastLogged = dropAfter(folders, zxid, disk);
  const lastSnapshot = listSnapshots(folders.snapDir, disk).at(-1)?.zxid ?? null;
  if (lastSnapshot !== null)
    return lastLogged !== null && lastLogged > lastSnapshot ? lastLogged : lastSnapshot;
  throw new StorageError(
    `${folders.snapDir} holds no snapshot at or before transaction ${formatZxid(zxid)}, the last one this member shares with its leader. Empty the data folder of this member, and it will get everything from the leader.`,
  );
}

/** Like `truncateAfter`, if `zxid` itself need not be on disk. Returns the last logged zxid that remains. */
export function dropAfter(folders: Folders, zxid: bigint, disk: Disk): bigint | null {
  for (const snapshot of listSnapshots(folders.snapDir, disk).reverse()) {
    if (snapshot.zxid > zxid) removeFile(snapshot.path, 'Removing', disk);
  }
  const logs = listLogs(folders.logDir, disk).reverse();
  for (const log of logs) if (log.zxid > zxid) removeFile(log.path, 'Removing', disk);
  const last = logs.find((log) => log.zxid <= zxid);
  return last === undefined ? null : truncateLog(last.path, zxid, disk);
}

class Reached extends Error {}

/** Truncates one log after `zxid`. Returns the last zxid that remains in it. */
function truncateLog(file: string, zxid: bigint, disk: Disk): bigint | null {
  let last: bigint | null = null;
  let end = fileHeaderBytes;
  try {
    readLog(
      file,
      (_, found, endOffset) => {
        if (found > zxid) throw new Reached();
        last = found;
        end = endOffset;
      },
      true,
      disk,
    );
  } catch (error) {
    if (!(error instanceof Reached)) throw error;
  }
  truncateFile(file, end, 'Cutting off the end of', disk);
  return last;
}
