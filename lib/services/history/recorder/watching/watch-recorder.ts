import 'server-only';
import { minuteMs } from '@/lib/base/duration';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { roundTrip } from '@/lib/client/presence';
import { clock } from '@/lib/config/clock';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { HistoryRoot } from '@/lib/data/history/reader';
import type { RecorderPhase } from '@/lib/data/history/recorder-messages';
import { isKeeperError } from '@/lib/protocol/errors';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { isWithin } from '@/lib/protocol/path';
import { ClusterSession, clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { ownAclListeners } from '@/lib/services/tree/live/feeds';
import { authorsEveryMs } from './authors';
import { deniedRoot } from './denied-root';
import { checkScope, type HistoryScope } from './history-scope';
import type { WatchRecorderParts } from './parts';
import { RootScans } from './root-scans';
import { Roots, type Root } from './roots';
import { WatchHistory } from './watch-history';
import { WatchReads } from './watch-reads';
import { plainStatus, statusOfRoot, type WatchStatus } from './watch-status';

/**
 * Writes the history from ZooKeeper watches, while no recorder process follows the leader. A watch reports which znode
 * changed, and the console reads it. It has its own session, because the live stream adds and removes watches in the shared one.
 *
 * - A root is a watched path with its depth: a user's watch, or a subtree from the recorder's settings. `Root` has its states.
 * - The known tree has the last state that was read of each znode.
 * - A gap is a time in which a root's events were lost. A scan then finds the net changes.
 * - The complete time is the time up to which the history lacks no change.
 *
 * It is in one of these states:
 *
 * - Disconnected (no `scans`): it starts no reads and no writes.
 * - Preparing (`scans`, not `isReady`): each connection sets the watches again, and gives each loaded root a gap.
 * - First walk (`isFirstWalk`): the known tree does not continue the history, so it is filled from scratch. Nothing is
 *   written until a user's root is loaded, or all configured subtrees are.
 * - Running (`isReady`, after any first walk): it reads, scans and writes. If a read times out, it prepares again.
 * - Stopped (`isStopped`): final.
 *
 * Invariants:
 *
 * 1. A change of a loaded root is in the history, waits in its queue, or lies in a gap that the root still has.
 * 2. The history's complete time does not advance while a root has a gap. So a crash widens a gap, and never hides it.
 * 3. No root waits for another's queue or scan to end. Queues take turns by the znode, scans by the batch, and at most
 *    one batch of a scan runs between two batches of the queues.
 * 4. Batches of reads never overlap, so the known tree has the last state that the history has, or is about to get.
 * 5. A root is removed only after those that overlap it are loaded, so a changed watch keeps its old values.
 */

/** Changes are batched for this long before they are attributed and written, unless a user watches them. */
const writeEveryMs = 2_000;
const promptGapMs = 40;
const maintainEveryMs = 10_000;
/** How often the queue is checked while only busy znodes wait. */
const busyEveryMs = 50;
/** A root above a limit is read again at every tenth check, if it has room to double by then. */
const checksPerRetry = 10;

export class WatchRecorder {
  private readonly session: ClusterSession;
  private readonly roots = new Roots();
  private readonly history: WatchHistory;
  private readonly reads: WatchReads;
  /** The work of the current connection. Its roots are read once it is ready. */
  private scans: RootScans | null = null;
  private isReady = false;
  /** Set while the known tree does not continue the history, so that nothing can be written. */
  private isFirstWalk = false;
  private isRemoving = false;
  private reading: Promise<void> | null = null;
  private writing: Promise<void> = Promise.resolve();
  private readTimer: NodeJS.Timeout | null = null;
  private writeTimer: NodeJS.Timeout | null = null;
  private promptedMs = -Infinity;
  private completeMs = 0;
  /** How many callers of `settle` wait. */
  private urgent = 0;
  private checks = 0;
  private isChecking = false;
  private isStopped = false;
  private readonly timers: NodeJS.Timeout[];
  private cancelCheck: () => void;
  private readonly onOwnAcl = (path: string): void => this.force(path);

  constructor(private readonly parts: WatchRecorderParts) {
    const { cluster, folder } = parts;
    this.setWatched(parts.watched);
    this.history = new WatchHistory(cluster, folder, this.roots);
    this.reads = new WatchReads(cluster, this.roots, this.history, () => this.writeSoon());
    this.session = new ClusterSession(cluster);
    this.session.onOpen((client) => {
      client.onWatch((event) => {
        this.reads.onEvent(event);
        this.readSoon();
      });
      client.onAttached(() => this.catchUp(client));
      client.onWatchesLost(() => this.catchUp(client));
    });
    this.session.onChange(({ state }) => {
      if (state === 'connected') return;
      this.scans = null;
      this.isReady = false;
      this.reportStatus();
    });
    this.session.hold();
    ownAclListeners(cluster.id).add(this.onOwnAcl);
    this.timers = [
      setInterval(() => void this.writeAll(), writeEveryMs),
      setInterval(() => this.maintain(), maintainEveryMs),
    ];
    this.cancelCheck = clock.after(minuteMs, () => this.checkRoots());
  }

  get folder(): string {
    return this.parts.folder;
  }

  /** Call this after the credentials have changed. */
  renew(): void {
    this.session.renew();
  }

  /** Reports a failure, such as a full disk. A lost connection is not one, because the next connection catches up. */
  private fail(error: unknown): void {
    if (this.isStopped || isConnectionFault(error)) return;
    this.parts.failed(
      isKeeperError(error, 'UNIMPLEMENTED') ? 'noWatches' : 'ended',
      (error as Error).message,
    );
  }

  private maintain(): void {
    try {
      this.reads.maintain();
      const jumpedMs = this.history.maintain();
      if (jumpedMs === null) return;
      this.completeMs = Math.min(this.completeMs, jumpedMs);
      this.reads.waiting.forgetTime();
    } catch (error) {
      this.fail(error);
    }
  }

  /** The state of the recorder's own subtrees. */
  private get phase(): RecorderPhase {
    if (this.scans === null) return 'connecting';
    const isReceiving = (root: Root): boolean => root.isUnlimited && (!root.isActive || root.gap !== null);
    return !this.isReady || this.roots.all.some(isReceiving) ? 'receiving' : 'level';
  }

  private reportStatus(): void {
    if (this.isStopped) return;
    const { position, newestId } = this.history.writer;
    const zxid = position === null ? null : formatZxid(position);
    this.parts.status({ phase: this.phase, reason: null, zxid, znodes: this.history.known.size, newestId });
  }

  // --- roots ------------------------------------------------------------------------------------------------------

  /** Replaces the roots of users' watches. A root that stays keeps its state. */
  setWatched(watched: readonly HistoryRoot[]): void {
    for (const root of this.roots.all) root.isWanted = false;
    for (const path of this.parts.subtrees)
      this.roots.add({ path, depth: Infinity, isUnlimited: true }).isWanted = true;
    for (const root of watched) this.roots.add({ ...root, isUnlimited: false }).isWanted = true;
    this.scanSoon();
  }

  statusOf(root: HistoryRoot): WatchStatus {
    const { state, fault } = this.session.view();
    if (this.scans === null)
      return plainStatus(state !== 'connecting' || fault !== null ? 'offline' : 'starting');
    return statusOfRoot(this.roots, this.roots.find({ ...root, isUnlimited: false }), clock.now());
  }

  /** Never rejects. It ignores a failure if the connection of `scans` has ended. */
  private async run(scans: RootScans, work: () => Promise<void>): Promise<void> {
    await asPurpose(this.parts.cluster.id, 'live', work).catch(
      (error: unknown) => scans.isOver() || this.fail(error),
    );
  }

  /** Begins each scan that is due, and one removal. */
  private scanSoon(): void {
    const { scans, roots } = this;
    if (scans === null || !this.isReady || this.isStopped) return;
    for (const root of roots.all.filter((one) => one.isWanted && !one.isScanning)) {
      root.needsScan ||=
        scans.outgrowsOneTime(root) || (root.lapse !== null && root.restsUntilMs <= performance.now());
      if (root.needsScan) void this.run(scans, () => this.scan(scans, root));
    }
    const starting = roots.all.filter(({ isWanted, isLoaded }) => isWanted && !isLoaded);
    const isRemovable = ({ path }: Root): boolean =>
      !starting.some((one) => isWithin(one.path, path) || isWithin(path, one.path));
    const unwanted = roots.all.find((root) => !root.isWanted && !root.isScanning && isRemovable(root));
    if (unwanted !== undefined && !this.isRemoving) void this.run(scans, () => this.remove(scans, unwanted));
  }

  private async scan(scans: RootScans, root: Root): Promise<void> {
    let isDone = false;
    root.isScanning = true;
    try {
      // To find deletions, list the known znodes first. Only users' roots keep such a list, in `sizes`.
      if (root.isUnlimited && root.isActive && root.gap !== null)
        await this.write().then(() => scans.recall());
      isDone = !scans.isOver() && (await scans.scan(root));
      if (isDone && !scans.outgrowsOneTime(root)) await this.activate(scans, root);
    } finally {
      root.isScanning = false;
      root.needsScan ||= !isDone;
    }
    this.scanSoon();
  }

  private async activate(scans: RootScans, root: Root): Promise<void> {
    const { roots, history, reads } = this;
    const awaitsOthers = root.isUnlimited && roots.all.some((one) => one.isUnlimited && !one.isLoaded);
    const takesOver = this.isFirstWalk && !awaitsOthers;
    if (takesOver) {
      const { knownMs } = history.writer;
      history.takeOver();
      if (knownMs !== null) history.addGap(null, knownMs, undefined);
      // The gap goes on for the roots that are not read yet.
      if (knownMs !== null || recordedHistoryOf(this.parts.cluster).newestId > 0)
        for (const one of roots.all) one.blindSinceMs = one.isLoaded ? null : clock.now();
      this.isFirstWalk = false;
    } else if (root.blindSinceMs !== null) {
      if (root.isUnlimited || !roots.isRecorded(root.path))
        history.addGap(root.isUnlimited ? null : root.path, root.blindSinceMs, undefined);
      root.blindSinceMs = null;
    }
    reads.noteUnreadable();
    if (takesOver || (!root.isActive && !this.hasGaps))
      this.markComplete(Math.min(clock.now(), reads.oldestMs));
    await this.write(takesOver ? history.newestZxid : null);
    root.isActive = !scans.isOver();
    reads.noteBehind(root);
    this.reportStatus();
  }

  private async remove(scans: RootScans, root: Root): Promise<void> {
    this.isRemoving = true;
    try {
      await this.reads.inStep(() => scans.remove(root));
      this.scanSoon();
      await this.write();
      await scans.forget([...root.sizes.keys(), ...root.unseen]);
    } finally {
      this.isRemoving = false;
    }
    this.reportStatus();
    this.scanSoon();
  }

  /** Finds what no event reports: a new ACL of a watched znode, room below a limit, and watches that nobody needs. */
  private checkRoots(): void {
    this.cancelCheck = clock.after(minuteMs, () => this.checkRoots());
    const { scans } = this;
    if (scans === null || !this.isReady || this.isChecking) return;
    if (scans.hasUnusedWatches && !this.roots.all.some(({ isScanning }) => isScanning)) return this.renew();
    this.isChecking = true;
    this.checks += 1;
    void this.run(scans, () => scans.checkRoots(this.checks % checksPerRetry === 0)).then(() => {
      this.isChecking = false;
      this.readSoon();
      this.scanSoon();
    });
  }

  // --- after each connection --------------------------------------------------------------------------------------

  private catchUp(client: ZooKeeperClient): void {
    const { roots, history, reads } = this;
    const parts = { cluster: this.parts.cluster, roots, history, reads };
    const scans: RootScans = new RootScans(parts, client, () => this.isStopped || this.scans !== scans);
    this.scans = scans;
    this.isReady = false;
    for (const root of roots.all) root.isActive = false;
    this.reportStatus();
    history.writer.clock.disconnected();
    void this.run(scans, () => reads.inStep(() => this.prepare(scans, client)));
  }

  /** Sets the recursive watches, and gives each root its gap. */
  private async prepare(scans: RootScans, client: ZooKeeperClient): Promise<void> {
    await this.reading;
    if (scans.isOver()) return;
    await scans.setWatches();
    const denied = await deniedRoot(client, this.parts.subtrees);
    if (denied !== null && !this.isStopped) return this.parts.failed('denied', denied);
    // A new session may be on a member that has less than the known tree.
    if (client.status.state === 'connected') await client.sync('/');
    await this.write();
    if (scans.isOver()) return;
    this.isFirstWalk = !this.history.isContinuous;
    await scans.beginGaps(this.isFirstWalk);
    if (scans.isOver()) return;
    this.isReady = true;
    this.scanSoon();
    this.readSoon();
  }

  // --- changes ----------------------------------------------------------------------------------------------------

  private force(path: string): void {
    if (this.roots.covering(path).length > 0) this.reads.waiting.forceRead(path);
    this.readSoon();
  }

  private readSoon(): void {
    if (!this.isReady || this.reads.size === 0 || this.isStopped) return;
    this.reading ??= this.reads.readSome(this.session.use(), this.urgent > 0).then(
      (wasDue) => {
        this.reading = null;
        if (wasDue) return this.readSoon();
        this.readTimer ??= setTimeout(() => {
          this.readTimer = null;
          this.readSoon();
        }, busyEveryMs);
      },
      (error: unknown) => {
        this.reading = null;
        this.fail(error);
        // The events of this batch are lost, and a request can time out while the connection lasts.
        if (this.isReady && !this.isStopped) this.catchUp(this.session.use());
      },
    );
  }

  /** Events precede later replies. So if none are pending, the history is complete up to the reply's zxid. */
  private async advance(): Promise<void> {
    const seen = parseZxid(clusterSession(this.parts.cluster).view().zxid) ?? 0n;
    if (!this.isReady || seen <= this.history.newestZxid) return;
    const client = this.session.use();
    const { scans } = this;
    if (client.lastZxid < seen) await roundTrip(client).catch(() => undefined);
    if (scans === this.scans && this.isIdle) this.history.noteZxid(client.lastZxid);
  }

  /** Whether changes can be missing that neither wait in a queue nor have their gap in the history. */
  private get hasGaps(): boolean {
    return (
      !this.isReady ||
      this.isFirstWalk ||
      this.roots.all.some((root) => root.gap !== null || root.blindSinceMs !== null)
    );
  }

  private get isIdle(): boolean {
    return this.reads.size === 0 && this.reading === null && !this.hasGaps;
  }

  private markComplete(untilMs: number): void {
    this.completeMs = Math.max(this.completeMs, untilMs);
  }

  /** Records everything up to now, including ACL changes of these znodes. Returns false if that is not possible. */
  async settle(checked: HistoryScope): Promise<boolean> {
    const { scans } = this;
    const isOn = (): boolean => this.phase === 'level' && scans === this.scans && !this.isStopped;
    const beganMs = clock.now();
    if (!isOn() || !(await checkScope(this.parts.cluster, this.session, this.reads, checked, isOn)))
      return false;
    this.urgent += 1;
    // Under constant writes the queue never empties. So read what waits now, and the children that its lists reveal.
    const isWaiting = this.reads.mark();
    for (let left = 3; left > 0 && isOn(); left -= Number(!isWaiting())) {
      this.readSoon();
      await this.reading;
    }
    this.urgent -= 1;
    if (!isOn() || this.hasGaps) return false;
    this.markComplete(beganMs);
    this.reads.noteUnreadable();
    await this.writeAll();
    return isOn();
  }

  // --- writing ----------------------------------------------------------------------------------------------------

  /** Only the recorder looks up authors, because that costs each member a list of its connections. */
  private get findsAuthors(): boolean {
    return this.parts.subtrees.length > 0;
  }

  private writeSoon(): void {
    if (this.writeTimer !== null) return;
    const gapMs = Math.max(promptGapMs, this.findsAuthors ? authorsEveryMs(this.parts.cluster) : 0);
    const delayMs = Math.max(0, this.promptedMs + gapMs - performance.now());
    this.writeTimer = setTimeout(() => {
      this.writeTimer = null;
      this.promptedMs = performance.now();
      void this.write();
    }, delayMs);
  }

  private writeAll(): Promise<void> {
    this.reads.addMissed();
    if (this.roots.all.filter((root) => root.isActive && this.reads.noteBehind(root)).length > 0)
      this.reportStatus();
    this.scanSoon();
    return this.write();
  }

  private write(quietZxid: bigint | null = null): Promise<void> {
    this.writing = this.writing
      .then(() => this.writeNow(quietZxid))
      .catch((error: unknown) => this.fail(error));
    return this.writing;
  }

  private async writeNow(comparedZxid: bigint | null): Promise<void> {
    await this.advance();
    if (this.isStopped || this.isFirstWalk || this.scans === null) return;
    // The known tree is not yet the state at the end of the history.
    if (comparedZxid === null && !this.isReady && !this.history.isContinuous) return;
    const { reads, isIdle } = this;
    // A connection that is silent for a whole session timeout is dropped, so older events cannot be missing.
    const silentMs = clock.now() - this.parts.cluster.sessionTimeoutMs;
    if (isIdle) this.markComplete(Math.max(reads.waiting.datedMs, silentMs));
    else if (!this.hasGaps && reads.oldestMs > (silentMs + clock.now()) / 2) this.markComplete(silentMs);
    const quietZxid = isIdle && !reads.hasMissed ? this.session.use().lastZxid : comparedZxid;
    const count = await this.history.write({ completeMs: this.completeMs, quietZxid }, this.findsAuthors);
    if (count > 0) this.reportStatus();
  }

  async end(): Promise<void> {
    if (this.isIdle) this.markComplete(clock.now() - toleranceMs);
    this.reads.noteUnreadable();
    this.reads.addMissed();
    if (this.isReady) await this.write();
    this.isStopped = this.reads.isStopped = true;
    for (const timer of [...this.timers, this.readTimer, this.writeTimer]) clearTimeout(timer ?? undefined);
    this.cancelCheck();
    ownAclListeners.made(this.parts.cluster.id)?.delete(this.onOwnAcl);
    void this.session.end();
    await Promise.all([this.reading, this.writing]);
    this.history.close();
  }
}
