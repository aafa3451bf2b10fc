import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { JuteError } from '@/lib/jute/error';
import { formatZxid, zxidCounter, zxidEpoch } from '@/lib/protocol/zxid';
import { StorageError } from '@/server/storage/errors';
import type { DataFile } from '@/server/storage/files';
import type { Jump } from '@/server/storage/jumps';
import { entryStart } from '@/server/storage/log-format';
import { readLog } from '@/server/storage/log-reader';
import { readTxn, type Txn } from '@/server/tree/txn';

/** Reads the transactions of several logs in order, and notes damage instead of failing. */

/** Whether a new server or ensemble begins with this transaction. */
export const isFirstEver = (zxid: bigint): boolean => zxidCounter(zxid) === 1n && zxidEpoch(zxid) <= 1n;

class Stop extends Error {}

/** The entry before a transaction does not have the preceding zxid. */
export interface LogJump extends Jump {
  /** Part of a log in between cannot be read. */
  readonly isAfterDamage: boolean;
}

/** Returns false to stop. The transaction's data is valid only during the call. */
export type TxnVisitor = (txn: Txn, jump: LogJump | null, file: string) => boolean;

/** Visits each transaction after `from` once. Returns the damage that it passed. */
export function readLogs(logs: readonly DataFile[], from: bigint, visit: TxnVisitor): SourceNote[] {
  const notes: SourceNote[] = [];
  const first = logs.findLastIndex((log) => log.zxid <= from + 1n);
  let last = from;
  let isAfterDamage = false;
  for (const log of logs.slice(Math.max(first, 0))) {
    let offset = 0;
    let lastRead: bigint | null = null;
    const entry = (payload: Buffer, next: bigint, endOffset: number): void => {
      offset = entryStart(payload, endOffset);
      if (next > last) {
        const jump = next === last + 1n ? null : { file: log.path, offset, last, next, isAfterDamage };
        if (!visit(readTxn(payload), jump, log.path)) throw new Stop();
        last = next;
        isAfterDamage = false;
      }
      lastRead = next;
      offset = endOffset;
    };
    const note = (kind: 'logCutOff' | 'logDamaged'): void =>
      void notes.push({ kind, file: path.basename(log.path), offset, zxid: formatZxid(lastRead ?? last) });
    try {
      const end = readLog(log.path, entry, log === logs.at(-1));
      offset = end.offset;
      if (end.isTorn) note('logCutOff');
      isAfterDamage ||= end.isGuess;
    } catch (error) {
      if (error instanceof Stop) break;
      if (!(error instanceof StorageError || error instanceof JuteError)) throw error;
      note('logDamaged');
      isAfterDamage = true;
    }
  }
  return notes;
}

/** Returns null if the log has no readable transaction. */
export function firstEntryOf(file: string): Pick<Txn, 'zxid' | 'timeMs'> | null {
  let first: Txn | null = null;
  readLogs([{ path: file, zxid: 0n }], 0n, (txn) => {
    first = txn;
    return false;
  });
  return first;
}

/** Returns the last transaction before the first one that is later than `timeMs`, or null if there is none. */
export function lastZxidAt(logs: readonly DataFile[], timeMs: number): bigint | null {
  const start = logs.findLast((log) => (firstEntryOf(log.path)?.timeMs ?? Infinity) <= timeMs);
  let last: bigint | null = null;
  if (start === undefined) return null;
  readLogs([start], 0n, (txn) => {
    if (txn.timeMs <= timeMs) last = txn.zxid;
    return txn.timeMs <= timeMs;
  });
  return last;
}
