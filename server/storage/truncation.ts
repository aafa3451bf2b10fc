import { formatZxid } from '@/lib/protocol/zxid';
import type { Disk } from './disk';
import { StorageError } from './errors';
import { logsOn, snapshotsOn, type Folders, truncateFile, removeFile } from './files';
import { readLogOn } from './log-reader';
import { fileHeaderBytes } from '@/lib/protocol/txn';

/**
 * Removes the transactions after `zxid` (Zab's TRUNC). Files are removed newest first, so a crash can leave a history
 * that is too long, but never one with a hole. Returns the last zxid that remains. That is lower than `zxid` if only a
 * later snapshot contained `zxid` (a snapshot from a leader that had more than the ensemble kept).
 */
export async function truncateAfter(folders: Folders, zxid: bigint, disk: Disk): Promise<bigint> {
  const lastLogged = await dropAfter(folders, zxid, disk);
  const lastSnapshot = (await snapshotsOn(disk, folders.snapDir)).at(-1)?.zxid ?? null;
  if (lastSnapshot !== null)
    return lastLogged !== null && lastLogged > lastSnapshot ? lastLogged : lastSnapshot;
  throw new StorageError(
    `${folders.snapDir} holds no snapshot at or before transaction ${formatZxid(zxid)}, the last one this member shares with its leader. Empty the data folder of this member, and it will get everything from the leader.`,
  );
}

/** Like `truncateAfter`, if `zxid` itself need not be on disk. Returns the last logged zxid that remains. */
export async function dropAfter(folders: Folders, zxid: bigint, disk: Disk): Promise<bigint | null> {
  for (const snapshot of (await snapshotsOn(disk, folders.snapDir)).reverse()) {
    if (snapshot.zxid > zxid) await removeFile(snapshot.path, 'Removing', disk);
  }
  const logs = (await logsOn(disk, folders.logDir)).reverse();
  for (const log of logs) if (log.zxid > zxid) await removeFile(log.path, 'Removing', disk);
  const last = logs.find((log) => log.zxid <= zxid);
  return last === undefined ? null : truncateLog(last.path, zxid, disk);
}

class Reached extends Error {}

/** Truncates one log after `zxid`. Returns the last zxid that remains in it. */
async function truncateLog(file: string, zxid: bigint, disk: Disk): Promise<bigint | null> {
  let last: bigint | null = null;
  let end = fileHeaderBytes;
  try {
    await readLogOn(
      disk,
      file,
      (_, found, endOffset) => {
        if (found > zxid) throw new Reached();
        last = found;
        end = endOffset;
      },
      true,
    );
  } catch (error) {
    if (!(error instanceof Reached)) throw error;
  }
  await truncateFile(file, end, 'Cutting off the end of', disk);
  return last;
}
