import { Fifo } from '@/lib/base/fifo';
import { ops } from '@/lib/protocol/ops';
import { formatZxid } from '@/lib/protocol/zxid';
import type { ChangeDraft } from '@/lib/data/history/changes';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { HistoryWriter } from '@/lib/data/history/writer';
import type { Database } from '@/server/processors/database';
import { readTxn, type Txn } from '@/server/tree/txn';
import { RecordingGap } from './gap';
import type { OldTree } from './old-tree';
import { SessionLifetimes } from './session-lifetimes';
import type { SpanKeeper } from './span-keeper';
import { TreeChanges } from './tree-changes';

/**
 * Applies received transactions, and writes their changes to the history. They wait in a queue, because reading from
 * the leader has priority: a leader buffers everything that a learner has not read yet.
 */

/** The longest time before yielding to the event loop. */
const sliceMs = 8;
/** The minimum interval between resyncs after a mismatch, because digests of Apache's members can differ anyway. */
const resyncEveryMs = 3_600_000;

/** A leader pings more often than this. After a longer silence, arriving data may be stale. */
const silenceMs = 3_000;

interface Received {
  readonly payload: Buffer;
  readonly receivedMs: number;
  readonly isLive: boolean;
}

export interface BeganSession {
  readonly id: string;
  readonly atMs: number;
}

export interface TxnApplierParts {
  readonly database: Database;
  readonly writer: HistoryWriter;
  readonly oldTree: OldTree;
  readonly spans: SpanKeeper;
  /** Called when the tree differs from the leader's, and needs a full resync. */
  readonly onMismatch: (reason: string) => void;
  readonly failed: (error: Error) => void;
  readonly warn: (sentence: string) => void;
  /** The console's clock. */
  readonly nowMs: () => number;
}

export class TxnApplier {
  private readonly waiting = new Fifo<Received | (() => Promise<void>)>();
  private waitingBytes = 0;
  private isScheduled = false;
  /** An asynchronous task is working on the tree. */
  private isHeld = false;
  private readonly changes: TreeChanges;
  private began: BeganSession[] = [];
  private whenEmpty: (() => void)[] = [];
  private gap: RecordingGap | null = null;
  /** The tree in memory is incomplete or missing. */
  private isPartial = false;
  /** The changes that did not match the tree. No later transaction is applied. */
  private suspect: ChangeDraft[] | null = null;
  private resyncedMs = -Infinity;
  private mismatch = false;
  /** A transaction did not fit the tree, which has not been fetched again since. */
  private hasDiverged = false;
  /** The connection has changed since the last transaction, but the tree has not. */
  private isNewLeader = false;
  private readonly sessions: SessionLifetimes;
  private isInSync = false;
  /** The leader has sent everything that was missing. Some of it may still be queued here. */
  private isLive = false;
  private lastDataMs = 0;
  private confirmedMs = 0;
  private steadySinceMs = 0;

  constructor(private readonly parts: TxnApplierParts) {
    this.changes = new TreeChanges(parts.database);
    this.sessions = new SessionLifetimes((period) => parts.writer.note(period));
    parts.database.onDigestMismatch = () => void (this.mismatch = true);
  }

  get queuedBytes(): number {
    return this.waitingBytes;
  }

  get lastApplied(): bigint {
    return this.parts.database.lastApplied;
  }

  /** Whether the tree is complete, and has no known mismatch. */
  get hasTree(): boolean {
    return !this.isPartial && this.suspect === null;
  }

  /** Whether the tree is the leader's tree at `lastApplied`, as far as anything shows. */
  get isExact(): boolean {
    return this.hasTree && this.isInSync && !this.mismatch && !this.hasDiverged;
  }

  /** How long the oldest unapplied transaction has waited. */
  get waitedMs(): number {
    const oldest = this.waiting.at(0);
    return typeof oldest === 'object' ? this.parts.nowMs() - oldest.receivedMs : 0;
  }

  /** Called for any data from the leader. Transactions of the last `unconfirmedMs` may still be in transit. */
  onData(unconfirmedMs: number): void {
    const nowMs = this.parts.nowMs();
    if (Math.abs(nowMs - this.lastDataMs) > silenceMs) this.steadySinceMs = nowMs;
    this.lastDataMs = nowMs;
    this.confirmedMs = nowMs - Math.max(Math.ceil(unconfirmedMs), toleranceMs);
  }

  push(payload: Buffer): void {
    this.waiting.push({ payload, receivedMs: this.parts.nowMs(), isLive: this.isLive });
    this.waitingBytes += payload.length;
    this.schedule();
  }

  private schedule(): void {
    if (this.isScheduled || this.isHeld) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      try {
        this.work(performance.now() + sliceMs);
      } catch (error) {
        this.parts.failed(error as Error);
      }
    });
  }

  private work(untilMs: number): void {
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      if (typeof next === 'function') return this.hold(next);
      this.waitingBytes -= next.payload.length;
      this.apply(next);
      if (performance.now() < untilMs) continue;
      this.schedule();
      break;
    }
    if (this.isIdle) for (const done of this.whenEmpty.splice(0)) done();
  }

  private get isIdle(): boolean {
    return this.waiting.size === 0 && !this.isHeld;
  }

  private hold(work: () => Promise<void>): void {
    this.isHeld = true;
    work().then(() => {
      this.isHeld = false;
      this.schedule();
    }, this.parts.failed);
  }

  /** Applies a transaction from the recorder's own log. */
  replay(payload: Buffer): void {
    this.apply({ payload, receivedMs: this.parts.nowMs(), isLive: false });
  }

  /** Applies a transaction, and records its changes unless the history already has them. */
  private apply({ payload, receivedMs, isLive }: Received): void {
    if (this.suspect !== null) return;
    const { database, writer } = this.parts;
    const txn = readTxn(payload);
    const { position } = writer;
    const { lastApplied } = database;
    this.mismatch = false;
    if (this.gap === null && position !== null && txn.zxid <= position) {
      database.apply(txn);
      // The leader's snapshot on disk does not say how fuzzy it is, so its first digests differ.
      return this.extendSpan(txn, this.mismatch && !this.changes.isFuzzy);
    }
    const beforeMs = writer.clock.lastMs;
    const atMs = writer.clock.date({ leaderMs: txn.timeMs, receivedMs, isLive });
    const changes = this.changes.apply(txn, atMs);
    this.hasDiverged ||= this.changes.isMismatch;
    const isMismatch = this.mismatch || this.changes.isMismatch;
    // It may be another ensemble with the same zxids, so the interval between resyncs does not apply.
    if (isMismatch && this.isNewLeader && !this.parts.spans.isBroken) this.resyncedMs = -Infinity;
    this.isNewLeader = false;
    this.extendSpan(txn, isMismatch);
    if (isMismatch && this.requestResync(txn, changes, lastApplied, beforeMs)) return;
    if (txn.type === ops.createSession.code) this.began.push({ id: formatZxid(txn.clientId), atMs });
    this.sessions.add(txn, atMs, changes.length > 0);
    if (this.gap !== null) return this.gap.add(changes);
    for (const change of changes) writer.add(change);
    if (writer.isLarge) this.flush();
  }

  private extendSpan({ zxid, timeMs }: Txn, isMismatch: boolean): void {
    const { spans, writer } = this.parts;
    if (isMismatch) spans.mismatched();
    else spans.applied(zxid, timeMs, writer.clock.offsetMs);
  }

  /** For a mismatch that came too soon after the last resync. */
  resyncWhenAllowed(): void {
    if (performance.now() - this.resyncedMs < resyncEveryMs) return;
    this.resyncedMs = performance.now();
    this.parts.onMismatch('an earlier transaction did not match the recorded tree');
  }

  private requestResync({ zxid }: Txn, changes: ChangeDraft[], before: bigint, beforeMs: number): boolean {
    const what = this.mismatch ? 'the digest of' : 'the state before';
    const reason = `${what} ${formatZxid(zxid)} does not match the recorded tree`;
    const nowMs = performance.now();
    if (nowMs - this.resyncedMs < resyncEveryMs) return false;
    this.resyncedMs = nowMs;
    if (this.gap === null) this.parts.writer.flush(before, beforeMs);
    this.suspect = changes;
    this.parts.warn(`The recorder syncs the whole tree again: ${reason}.`);
    this.parts.onMismatch(reason);
    return true;
  }

  /** Returns the sessions that began since the last call. */
  takeBegan(): BeganSession[] {
    return this.began.splice(0);
  }

  /** Calls `done` once everything received is applied, perhaps at once. */
  whenApplied(done: () => void): void {
    if (this.isIdle) done();
    else this.whenEmpty.push(done);
  }

  flush(): void {
    const { database } = this.parts;
    // There is no position before the first tree has arrived. A new ensemble is in sync at zxid 0.
    const hasNone = database.lastApplied <= 0n && !this.isInSync;
    if (hasNone || this.isPartial || this.gap !== null || this.suspect !== null) return;
    this.write();
  }

  private write(): void {
    const { database, writer, nowMs } = this.parts;
    if (writer.watched !== null) writer.setWatched(null, nowMs());
    writer.flush(database.lastApplied, this.knownMs);
    if (this.isCurrent) this.parts.spans.confirmed(this.confirmedMs);
  }

  private get isCurrent(): boolean {
    const { clock } = this.parts.writer;
    return this.isInSync && this.isIdle && !clock.isLate && this.confirmedMs >= this.steadySinceMs;
  }

  /** The history is complete up to its last transaction or, while pings arrive steadily, the last answered probe. */
  private get knownMs(): number {
    const { writer, nowMs } = this.parts;
    return Math.max(writer.clock.lastMs, writer.knownMs ?? nowMs(), this.isCurrent ? this.confirmedMs : 0);
  }

  /** Called when the connection ends. Changes may be missed from now on. */
  left(): void {
    this.flush();
    this.isInSync = this.isLive = false;
    this.isNewLeader = true;
    this.parts.writer.clock.disconnected();
  }

  // --- replacing the tree -----------------------------------------------------------------------------------------

  /** Flushes first, because the transactions in a snapshot are never replayed. */
  beginSnapshot() {
    this.flush();
    const { database } = this.parts;
    // The spans record where each snapshot becomes exact, so the leader's is stored once, and always with a digest.
    const digest = () => ({ zxid: database.lastApplied, treeDigest: database.tree.digest.value });
    return { ...database.beginSnapshot(), digest };
  }

  /** Saves the current tree before the leader's snapshot arrives, so that the two can be compared. */
  async saveTree(): Promise<void> {
    const { database, writer, oldTree } = this.parts;
    if (this.isPartial || this.gap !== null || writer.position === null || database.lastApplied < 0n) return;
    // After a watch, the recorder starts with an empty tree, which is not the state at the end of the history.
    if (database.lastApplied === 0n && writer.position > 0n) return;
    this.flush();
    await oldTree.keep(database);
  }

  /** Called before the new tree is written to disk. Call the returned function when that is done. */
  install(): () => void {
    this.parts.oldTree.replacedBy(this.lastApplied);
    // The history must not be ahead of the disk.
    this.isPartial = true;
    return () => void (this.isPartial = false);
  }

  beginRestore(from: 'leader' | 'disk') {
    const { database } = this.parts;
    const sink = database.beginRestore();
    this.isPartial = this.changes.isFuzzy = true;
    this.isNewLeader = false;
    if (from === 'leader') this.beginGap();
    return {
      ...sink,
      finish: (zxid: bigint) => {
        sink.finish(zxid);
        this.isPartial = zxid < 0n;
        this.suspect = null;
        this.mismatch = this.hasDiverged = false;
        this.gap?.extend(this.parts.nowMs());
        if (from === 'disk') this.findGap(zxid);
      },
    };
  }

  private beginGap(): void {
    const { knownMs, clock } = this.parts.writer;
    this.sessions.forget();
    if (knownMs === null) return;
    clock.lastMs = Math.max(clock.lastMs, knownMs);
    this.gap ??= new RecordingGap(knownMs, Math.max(knownMs, this.parts.nowMs()), this.suspect);
  }

  /** Detects a gap left by an earlier process that ended while it was replacing the tree. */
  private findGap(zxid: bigint): void {
    const { oldTree, writer } = this.parts;
    const { position } = writer;
    const isReplaced = oldTree.isReplacedAt(zxid);
    if (!isReplaced) oldTree.drop();
    if (position !== null && (isReplaced || zxid > position)) this.beginGap();
  }

  /** Called when everything on disk is applied. */
  recovered(): void {
    if (this.gap === null && !this.parts.database.mayBeFuzzy) this.markExact();
    const { database, writer, spans } = this.parts;
    const { position, knownMs, clock } = writer;
    const isExact = this.gap === null && this.hasTree && position !== null && knownMs !== null;
    spans.recovered(
      database.lastApplied,
      isExact ? { zxid: position, knownMs, offsetMs: clock.offsetMs } : null,
    );
  }

  private markExact(): void {
    this.changes.isFuzzy = false;
    this.parts.database.markExact();
  }

  /** Called when the leader has sent everything. Once that is applied, the tree is exact and can be compared. */
  caughtUp(isFollowing: () => boolean): void {
    this.isLive = true;
    this.waiting.push(async () => {
      if (this.suspect !== null) return;
      this.markExact();
      this.parts.spans.inSync(await this.closeGap());
      this.isInSync = isFollowing();
    });
    this.schedule();
  }

  /** Returns whether the tree is a later state of the one before the gap. */
  private async closeGap(): Promise<boolean> {
    const { gap } = this;
    const { database, oldTree, writer } = this.parts;
    if (gap === null) return false;
    await gap.close(database, oldTree, writer, this.parts.nowMs());
    this.gap = null;
    this.write();
    oldTree.drop();
    return gap.isContinued;
  }
}
