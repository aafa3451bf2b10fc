import path from 'node:path';
import type { SourceNote } from '@/lib/api/snapshots';
import { JuteError } from '@/lib/jute/error';
import { formatZxid, zxidCounter, zxidEpoch } from '@/lib/protocol/zxid';
import { BlockingLogWalk } from '@/server/storage/blocking';
import type { Jump } from '@/server/storage/jumps';
import type { LogVisitor } from '@/server/storage/loader';
import { entryStart } from '@/server/storage/log-format';
import type { LogEnd } from '@/server/storage/log-reader';
import { readTxn, type Txn } from '@/server/tree/txn';
import { searchLog } from './log-search';
import type { LogFile } from './source';

/** Reads the transactions of several logs in order, and notes damage instead of failing. */

/** Whether a new server or ensemble begins with this transaction. */
export const isFirstEver = (zxid: bigint): boolean => zxidCounter(zxid) === 1n && zxidEpoch(zxid) <= 1n;

/** The entry before a transaction does not have the preceding zxid. */
export interface LogJump extends Jump {
  /** Part of a log in between cannot be read. */
  readonly isAfterDamage: boolean;
}

/** Returns false to stop. The transaction's data is valid only during the call. */
export type TxnVisitor = (txn: Txn, jump: LogJump | null, file: string) => boolean;

class LogsReader implements LogVisitor<LogFile> {
  readonly notes: SourceNote[] = [];
  readonly walk: BlockingLogWalk<LogFile>;
  private isAfterDamage = false;
  /** The end and the zxid of the last entry that was read in the current log. */
  private offset = 0;
  private lastRead: bigint | null = null;
  /** The end of the entry that is being visited. */
  private endOffset = 0;

  constructor(
    logs: readonly LogFile[],
    from: bigint,
    private readonly visit: TxnVisitor,
  ) {
    this.walk = new BlockingLogWalk(logs, from, this);
  }

  onEntry(_log: LogFile, payload: Buffer, zxid: bigint, last: bigint, endOffset: number): void {
    this.offset = entryStart(payload, endOffset);
    this.endOffset = endOffset;
    if (zxid <= last) this.pass(zxid, zxid === last);
  }

  onTxn(log: LogFile, payload: Buffer, zxid: bigint, jump: Jump | null): boolean {
    const { isAfterDamage } = this;
    if (!this.visit(readTxn(payload), jump && { ...jump, isAfterDamage }, log.path)) return false;
    this.pass(zxid, true);
    return true;
  }

  onEnd(log: LogFile, end: LogEnd): void {
    this.offset = end.offset;
    this.finish(log, end.isTorn ? 'logCutOff' : null, end.isGuess);
  }

  onDamage(log: LogFile): void {
    this.finish(log, 'logDamaged', true);
  }

  /** Earlier damage hides nothing once an entry has the latest zxid. */
  private pass(zxid: bigint, isLatest: boolean): void {
    if (isLatest) this.isAfterDamage = false;
    this.lastRead = zxid;
    this.offset = this.endOffset;
  }

  private finish(log: LogFile, kind: 'logCutOff' | 'logDamaged' | null, hidesEntries: boolean): void {
    if (kind !== null && log.isSearched === true) {
      const { offset } = this;
      const written = this.search(log);
      if (this.offset > offset)
        [kind, hidesEntries] = written > this.offset ? ['logDamaged', true] : [null, false];
    }
    this.isAfterDamage ||= hidesEntries;
    const zxid = formatZxid(this.lastRead ?? this.walk.last);
    if (kind !== null) this.notes.push({ kind, file: path.basename(log.path), offset: this.offset, zxid });
    this.offset = 0;
    this.lastRead = null;
  }

  private search(log: LogFile): number {
    let isUnknownType = false;
    return searchLog(log.path, this.offset, (payload, next, endOffset) => {
      // A log is named after its first entry, so only its header can precede that one.
      const isNext = next === log.zxid || entryStart(payload, endOffset) === this.offset;
      this.isAfterDamage ||= isUnknownType || !isNext;
      try {
        this.walk.take(log, payload, next, endOffset);
        isUnknownType = false;
      } catch (error) {
        if (!(error instanceof JuteError)) throw error;
        isUnknownType = true;
      }
    });
  }
}

/** Visits each transaction after `from` once. Returns the damage that it passed. */
export function readLogs(logs: readonly LogFile[], from: bigint, visit: TxnVisitor): SourceNote[] {
  const reader = new LogsReader(logs, from, visit);
  reader.walk.run();
  return reader.notes;
}

/** Returns null if the log has no readable transaction. */
export function firstEntryOf(file: string, isSearched = false): Pick<Txn, 'zxid' | 'timeMs'> | null {
  let first: Txn | null = null;
  readLogs([{ path: file, zxid: 0n, isSearched }], 0n, (txn) => {
    first = txn;
    return false;
  });
  return first;
}

/** Returns the last transaction before the first one that is later than `timeMs`, or null if there is none. */
export function lastZxidAt(logs: readonly LogFile[], timeMs: number): bigint | null {
  const start = logs.findLast(
    (log) => (firstEntryOf(log.path, log.isSearched)?.timeMs ?? Infinity) <= timeMs,
  );
  let last: bigint | null = null;
  if (start === undefined) return null;
  readLogs([start], 0n, (txn) => {
    if (txn.timeMs <= timeMs) last = txn.zxid;
    return txn.timeMs <= timeMs;
  });
  return last;
}
