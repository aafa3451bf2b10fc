import { rmSync } from 'node:fs';
import path from 'node:path';
import { dayMs, hourMs } from '@/lib/base/duration';
import { isInFuture } from '@/lib/base/clock-history';
import { isClosedSpan } from '@/lib/data/history/closed-spans';
import type { RestoreRetention } from '@/lib/data/history/recorder-messages';
import {
  currentSpanFolder,
  earlierSpanFolders,
  offsetAt,
  readSpan,
  spanFileName,
  spanFiles,
  spanOfNewestSnapshot,
  writeSpanEnd,
  type ClockOffset,
  type HistorySpan,
  type SpanBase,
} from '@/lib/data/history/spans';
import { isWorthSnapshot, retainedBases } from './retention';
import {
  freeBytes,
  removeSpan,
  removeUnneeded,
  reservedBytes,
  retireSpan,
  saveSpan,
  sizedBases,
  withBases,
} from './span-folders';

/** Tracks which points in time the recorder's snapshots and logs can restore, and keeps them within their limits. */

/** Smaller changes of the leader's clock are not stored. */
const offsetStepMs = 20;
/** How often the end is written while only its time advances. */
const endEveryMs = 1_000;

export interface SpanKeeperParts {
  readonly tree: string;
  /** The history's retention, which also applies to the last state of a replaced tree. */
  readonly days: number;
  readonly znodes: () => number;
  readonly nowMs: () => number;
  readonly settledMs?: (() => number) | undefined;
}

export class SpanKeeper {
  private readonly folder: string;
  /** Empty until the tree is exact. */
  private bases: readonly SpanBase[] = [];
  private offsets: readonly ClockOffset[] = [];
  private endZxid = -1n;
  private endMs = 0;
  private znodes: number | null = null;
  private hasMismatch = false;
  private isClosed = false;
  private written = { zxid: -1n, atMs: 0 };
  private lastLeaderMs = 0;
  /** The latest time that a transaction of this span has by the console's clock. */
  private latestTxnMs = 0;
  /** All transactions up to this time arrive before the recorder is next in sync. */
  private connectedMs: number;

  constructor(
    private readonly parts: SpanKeeperParts,
    public retention: RestoreRetention,
  ) {
    this.folder = currentSpanFolder(parts.tree);
    this.connectedMs = parts.nowMs();
    const stored = readSpan(this.folder);
    if (stored !== null) this.adopt(stored);
  }

  private adopt({ bases, offsets, end, ending }: HistorySpan): void {
    this.bases = bases;
    this.offsets = offsets;
    this.hasMismatch = ending !== null;
    this.endZxid = end.zxid;
    this.endMs = end.atMs;
    this.znodes = end.znodes;
  }

  /** Whether the span has ended, and only a new tree from the leader can begin another. */
  get isBroken(): boolean {
    return this.hasMismatch;
  }

  private get span(): HistorySpan | null {
    const { folder, bases, offsets, znodes } = this;
    const end = { zxid: this.endZxid, atMs: this.endMs, znodes };
    return bases.length === 0
      ? null
      : { folder, bases, offsets, end, ending: this.hasMismatch ? 'mismatch' : null };
  }

  private save(): void {
    const { span } = this;
    if (span === null) rmSync(path.join(this.folder, spanFileName), { force: true });
    else saveSpan(span);
  }

  /**
   * Called after the tree was loaded from disk. `history` is where the history of changes ends, if the tree is exact.
   */
  recovered(zxid: bigint, history: { zxid: bigint; knownMs: number; offsetMs: number } | null): void {
    if (zxid < 0n || this.hasMismatch) return;
    this.znodes = this.parts.znodes();
    if (this.bases.length === 0) {
      this.endZxid = zxid;
      if (history === null) return;
      const atMs = Math.max(this.endMs, history.zxid === zxid ? history.knownMs : 0);
      const found = spanOfNewestSnapshot(this.folder, { zxid, atMs, znodes: this.znodes }, history.offsetMs);
      if (found !== null && atMs > 0) this.adopt(found);
    } else if (zxid < this.endZxid) {
      // A power loss took the end of the log.
      this.bases = this.bases.filter((base) => base.zxid <= zxid);
      this.endZxid = zxid;
      this.endMs = Math.max(this.lastLeaderMs + offsetAt(this.offsets, zxid), this.bases.at(-1)?.atMs ?? 0);
    }
    this.save();
  }

  applied(zxid: bigint, leaderMs: number, offsetMs: number): void {
    this.lastLeaderMs = leaderMs;
    this.latestTxnMs = Math.max(
      this.latestTxnMs,
      leaderMs + (zxid > this.endZxid ? offsetMs : offsetAt(this.offsets, zxid)),
    );
    if (this.hasMismatch || zxid <= this.endZxid) return;
    if (Math.abs(offsetMs - offsetAt(this.offsets, zxid)) > offsetStepMs) {
      this.offsets = [...this.offsets, { zxid, offsetMs }];
      this.save();
    }
    this.endZxid = zxid;
    this.endMs = Math.max(this.endMs, leaderMs + offsetAt(this.offsets, zxid));
    this.znodes = this.parts.znodes();
  }

  /** The leader had no later transaction at this time. */
  confirmed(atMs: number): void {
    if (!this.hasMismatch) this.endMs = Math.max(this.endMs, atMs);
  }

  /** The transaction after the last applied one does not fit the tree. It may belong to another ensemble. */
  mismatched(): void {
    if (this.hasMismatch) return;
    this.hasMismatch = true;
    this.save();
  }

  /** The clock was ahead since `atMs`. A restore to any later time would stop at a transaction from then, so one ends the span. */
  returnTo(atMs: number): void {
    const nowMs = this.parts.nowMs();
    const corrected = (ms: number): number => (isInFuture(ms, nowMs) ? atMs : ms);
    this.bases = this.bases.map((base) => ({ ...base, atMs: corrected(base.atMs) }));
    this.endMs = corrected(this.endMs);
    this.connectedMs = corrected(this.connectedMs);
    this.written = { zxid: -1n, atMs: 0 };
    this.hasMismatch ||= this.bases.length > 0 && isInFuture(this.latestTxnMs, nowMs);
    this.save();
  }

  /** Called just before the leader's tree at `zxid`, which arrived at `receivedMs`, gets its name on disk. */
  replace(zxid: bigint, receivedMs: number): Promise<void> {
    const retired = retireSpan(this.parts.tree, this.span);
    this.bases = [];
    this.offsets = [];
    this.hasMismatch = false;
    this.endZxid = zxid;
    this.endMs = 0;
    this.connectedMs = receivedMs;
    this.latestTxnMs = 0;
    return retired;
  }

  /** The recorder has caught up. `isContinued` means that its tree is a later state of the one that it replaced. */
  inSync(isContinued: boolean): void {
    if (this.hasMismatch || this.bases.length > 0) return;
    const previous = this.earlierSpans().at(-1);
    // After a watch, there is no tree to compare. One that has not shrunk was not emptied.
    const isKept = (span: HistorySpan): boolean =>
      isContinued ||
      (isClosedSpan(span.folder) && this.parts.znodes() >= 0.9 * (span.end.znodes ?? Infinity));
    if (previous !== undefined && isKept(previous) && previous.end.zxid <= this.endZxid)
      saveSpan({ ...previous, ending: 'gap' });
    this.endMs = Math.max(this.endMs, this.connectedMs);
    this.znodes = this.parts.znodes();
    this.addBase();
  }

  private earlierSpans(): HistorySpan[] {
    return earlierSpanFolders(this.parts.tree).flatMap((folder) => readSpan(folder) ?? []);
  }

  /** Makes the newest snapshot a base, unless it is one. */
  private addBase(): void {
    const snapshot = spanFiles(this.folder, 'snapshot').at(-1)?.zxid;
    if (snapshot === undefined || snapshot <= (this.bases.at(-1)?.snapshot ?? -1n)) return;
    // The empty tree before the first transaction is exact as it is.
    this.bases = [...this.bases, { snapshot, zxid: snapshot === 0n ? 0n : this.endZxid, atMs: this.endMs }];
    this.save();
  }

  /** Stores the end if it has moved. `whenLogged` calls back once the log has all applied transactions. */
  writeEnd(whenLogged: (write: () => void) => void): void {
    const { span, written } = this;
    if (span === null || (span.end.zxid === written.zxid && span.end.atMs - written.atMs < endEveryMs))
      return;
    this.written = span.end;
    whenLogged(() => {
      // A change of the bases has stored a later end, or begun another span.
      if (this.bases === span.bases && !this.hasMismatch && !this.isClosed)
        writeSpanEnd(this.folder, span.end);
    });
  }

  /** Stores the final end, once the log is closed. A write of `writeEnd` may still be waiting, and is dropped. */
  close(): void {
    this.isClosed = true;
    const { span } = this;
    if (span !== null && !this.hasMismatch) writeSpanEnd(this.folder, span.end);
  }

  /** Applies the retention. Returns whether a new snapshot is due. */
  maintain(): boolean {
    if (this.bases.length > 0 && !this.hasMismatch) this.addBase();
    const current = this.span;
    const spans = [...this.earlierSpans(), ...(current === null ? [] : [current])];
    const sized = spans.map(
      (span) =>
        ({
          bases: sizedBases(span),
          endMs: span.end.atMs,
          kind: span === current ? 'current' : span.ending === 'gap' ? 'superseded' : 'onlyCopy',
          znodes: span.end.znodes ?? 0,
        }) as const,
    );
    const all = sized.flatMap(({ bases }) => bases);
    const newest = all.at(-1);
    if (newest === undefined) return false;
    const limits = this.limits(
      all.reduce((sum, base) => sum + base.snapshotBytes + base.logBytes, 0),
      newest.snapshotBytes,
    );
    for (const [index, kept] of retainedBases(sized, limits).entries()) this.trim(spans[index]!, kept);
    if (current === null || this.hasMismatch || this.endZxid <= newest.zxid) return false;
    const since = { ms: this.parts.nowMs() - newest.atMs, logBytes: newest.logBytes };
    // A nearly full disk must not cause a snapshot after every few transactions.
    return isWorthSnapshot(since, newest.snapshotBytes, {
      ...limits,
      bytes: Math.max(limits.bytes, 16 << 20),
    });
  }

  private limits(usedBytes: number, snapshotBytes: number) {
    const { hours, bytes } = this.retention;
    const roomBytes = usedBytes + freeBytes(this.parts.tree) - reservedBytes(snapshotBytes);
    return {
      nowMs: Math.min(this.parts.nowMs(), this.parts.settledMs?.() ?? Infinity),
      keepMs: hours * hourMs,
      onlyCopyMs: Math.max(hours * hourMs, this.parts.days * dayMs),
      bytes: Math.min(bytes, roomBytes),
    };
  }

  private trim(span: HistorySpan, kept: readonly SpanBase[]): void {
    if (kept.length === 0) return removeSpan(span.folder);
    const isChanged = kept.length < span.bases.length;
    const trimmed = isChanged ? withBases(span, kept) : span;
    if (isChanged) saveSpan(trimmed);
    if (span.folder === this.folder) {
      this.bases = trimmed.bases;
      this.offsets = trimmed.offsets;
    }
    removeUnneeded(trimmed);
  }
}
