import path from 'node:path';
import { longNumber, getInt } from '@/lib/base/ints';
import { fileHeaderBytes } from '@/lib/protocol/txn';
import { epochOf, zxidCounter } from '@/lib/protocol/zxid';
import { epochIn } from '@/server/source/epoch-file';
import { headOf } from '@/server/source/find';
import { entryBytesMin, searchLog } from '@/server/source/log-search';
import type { ServerFiles } from '@/server/source/source';
import { listLogs, listSnapshots } from '@/server/storage/blocking';
import type { DataFile } from '@/server/storage/files';
import { logHeader } from '@/server/storage/log-format';

/** Finds out how far a source goes, whether or not all of it can be loaded. */
export interface Survey {
  /** Without the logs that have no entry. */
  readonly files: ServerFiles;
  readonly emptyLogs: readonly DataFile[];
  readonly headerlessLogs: readonly DataFile[];
  /** The last transaction that an entry or a file's name proves. */
  readonly endZxid: bigint;
  /** The last intact entry of the logs. */
  readonly lastEntry: { readonly zxid: bigint; readonly timeMs: number } | null;
  readonly highestEpoch: number;
  /** The source is one snapshot of a member's folder, which has later logs. */
  readonly omitsLogs: boolean;
}

const timeOffsetInPayload = 20;
const epochFiles = ['currentEpoch', 'acceptedEpoch'].flatMap((name) => [name, `${name}.tmp`]);

export const latest = (zxids: readonly bigint[]): bigint =>
  zxids.reduce((max, zxid) => (zxid > max ? zxid : max), 0n);

const isBlank = (head: Buffer): boolean => head.findLastIndex((byte) => byte !== 0) < fileHeaderBytes;

/** An entry's length is not zero, so a log with an entry has more than a header in its first bytes. */
function isEmptyLog({ path: file }: DataFile): boolean {
  const head = headOf(file);
  return head.length < entryBytesMin || (isBlank(head) && searchLog(file, 0, () => {}) <= fileHeaderBytes);
}

function lastEntryOf(logs: readonly DataFile[]): Survey['lastEntry'] {
  let last: Survey['lastEntry'] = null;
  for (const log of logs.toReversed()) {
    searchLog(log.path, 0, (payload, zxid) => {
      const high = getInt(payload, timeOffsetInPayload);
      const low = getInt(payload, timeOffsetInPayload + 4);
      if (zxid > (last?.zxid ?? 0n)) last = { zxid, timeMs: longNumber(high, low) };
    });
    if (last !== null) break;
  }
  return last;
}

/** The folders that have the source's files. Of a single file, only a member's own folder counts. */
export function foldersOf({ path: given, snapshots, logs }: ServerFiles): string[] {
  const files = [...snapshots, ...logs].map((file) => path.resolve(file.path));
  const own = files.filter(
    (file) => file !== path.resolve(given) || path.basename(path.dirname(file)) === 'version-2',
  );
  return [...new Set(own.map((file) => path.dirname(file)))];
}

export function survey(found: ServerFiles): Survey {
  const emptyLogs = found.logs.filter(isEmptyLog);
  const logs = found.logs.filter((log) => !emptyLogs.includes(log));
  const magic = logHeader().subarray(0, 4);
  const headerlessLogs = logs.filter((log) => !headOf(log.path).subarray(0, 4).equals(magic));
  const lastEntry = lastEntryOf(logs);
  // A log is created before its first entry is written. No transaction has the counter 0.
  const named = [...found.snapshots.map(({ zxid }) => zxid), ...found.logs.map(({ zxid }) => zxid - 1n)];
  const endZxid = latest([lastEntry?.zxid ?? 0n, ...named.filter((zxid) => zxidCounter(zxid) !== 0n)]);
  const folders = foldersOf(found);
  const allLogs = folders.flatMap((folder) => listLogs(folder));
  const neighbours = [...allLogs, ...folders.flatMap((folder) => listSnapshots(folder))];
  // The margin of the new epoch covers what a damaged epoch file may have had.
  const highestEpoch = Math.max(
    epochOf(latest([endZxid, ...named, ...neighbours.map(({ zxid }) => zxid)])),
    ...folders.flatMap((folder) => epochFiles.map((name) => epochIn(path.join(folder, name)))),
  );
  const files = { ...found, logs: logs.map((log) => ({ ...log, isSearched: true })) };
  const omitsLogs = found.logs.length === 0 && allLogs.some(({ zxid }) => zxid > endZxid);
  return { files, emptyLogs, headerlessLogs, endZxid, lastEntry, highestEpoch, omitsLogs };
}
