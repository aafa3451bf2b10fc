import { systemDisk, type Disk } from './disk';
import { StorageError } from './errors';
import { listLogs } from './files';
import { readLog } from './log-reader';

export interface LoggedEntry {
  readonly zxid: bigint;
  readonly payload: Buffer;
}

/** The hard limit on bytes read into memory for one learner, regardless of the snapshot's size. */
const hardLimitBytes = 64 << 20;

class StopReading extends Error {}

/**
 * Reads the transactions after `after`, up to `synced`, while the log is being written. Returns null if `after` is not
 * in the log, or if they exceed `bytesMax`.
 */
export function readLoggedAfter(
  logDir: string,
  after: bigint,
  synced: bigint,
  bytesMax: number,
  disk: Disk = systemDisk,
): LoggedEntry[] | null {
  const logs = listLogs(logDir, disk);
  const first = logs.findLastIndex((log) => log.zxid <= after);
  if (first < 0) return null;
  const found: LoggedEntry[] = [];
  let left = Math.min(bytesMax, hardLimitBytes);
  let hasStart = false;
  let last = after;
  const visit = (payload: Buffer, zxid: bigint): void => {
    if (zxid > synced) throw new StopReading();
    hasStart ||= zxid === after;
    if (zxid <= after) return;
    left -= payload.length;
    if (!hasStart || left < 0) throw new StopReading();
    last = zxid;
    found.push({ zxid, payload: Buffer.from(payload) });
  };
  for (const log of logs.slice(first)) {
    try {
      readLog(log.path, visit, true, disk);
    } catch (error) {
      // The batch being written may be unreadable, but it comes after `synced`.
      if (error instanceof StopReading || (error instanceof StorageError && last === synced)) break;
      throw error;
    }
  }
  return hasStart && left >= 0 && last === synced ? found : null;
}
