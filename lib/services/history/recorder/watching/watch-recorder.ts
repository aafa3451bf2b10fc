import 'server-only';
import type { RecorderFailure } from '@/lib/api/recorder';
import { minuteMs } from '@/lib/base/duration';
import type { ZooKeeperClient } from '@/lib/client/client';
import { isConnectionFault } from '@/lib/client/faults';
import { roundTrip } from '@/lib/client/presence';
import type { WatchEvent } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { HistoryRoot } from '@/lib/data/history/reader';
import type { RecorderPhase, RecorderStatus } from '@/lib/data/history/recorder-messages';
import { isKeeperError } from '@/lib/protocol/errors';
import { formatZxid, parseZxid } from '@/lib/protocol/zxid';
import { ClusterSession, clusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { ownAclListeners } from '@/lib/services/tree/live/feeds';
import { authorsEveryMs } from './authors';
import { deniedRoot } from './denied-root';
import { FloodGuard } from './flood-guard';
import { checkScope, type HistoryScope } from './history-scope';
import { RootScans } from './root-scans';
import { rootKey, Roots, type Root, type WatchRoot } from './roots';
import type { ScanParts } from './scan-parts';
import { WatchHistory } from './watch-history';
import { readBatchSize, WatchReads } from './watch-reads';
import { plainStatus, statusOfRoot, type WatchStatus } from './watch-status';

/**
 * Records changes if no leader is followed: a watch reports which znode changed, and the console reads it. After a lost
 * connection it compares all Stats. It has its own session, because the live stream adds and removes watches in the
 * shared one.
 */

/** Changes are batched for this long before they are attributed and written, unless a user watches them. */
const writeEveryMs = 2_000;
const promptGapMs = 40;
const tidyEveryMs = 10_000;
/** How often the queue is checked while only busy znodes wait. */
const busyEveryMs = 50;
/** A root above a limit is read again at every tenth check, if it has room to double by then. */
const checksPerRetry = 10;
/** If more znodes wait to be read, the whole tree is compared instead. */
const waitingMax = 10_000;

export interface WatchRecorderParts {
  readonly cluster: ClusterSettings;
  readonly folder: string;
  /** The recorder's subtrees. None if it runs only for users' watches. */
  readonly subtrees: readonly string[];
  readonly watched: readonly HistoryRoot[];
  /** Called when it has new changes or a new state. */
  readonly status: (status: RecorderStatus) => void;
  readonly failed: (fault: RecorderFailure, reason: string) => void;
}

export class WatchRecorder {
  private readonly session: ClusterSession;
  private readonly roots = new Roots();
  private readonly history: WatchHistory;
  private readonly reads: WatchReads;
  private readonly flood: FloodGuard;
  private wanted = new Set<string>();
  private phase: RecorderPhase = 'connecting';
  /** The work of the current connection. */
  private scans: RootScans | null = null;
  private scanning: Promise<void> = Promise.resolve();
  private reading: Promise<void> | null = null;
  private writing: Promise<void> = Promise.resolve();
  private readTimer: NodeJS.Timeout | null = null;
  private writeTimer: NodeJS.Timeout | null = null;
  private promptedMs = -Infinity;
  private completeMs = 0;
  /** How many callers of `settle` wait. */
  private urgent = 0;
  private checks = 0;
  /** Set while a check waits for other scans. */
  private checking: RootScans | null = null;
  private isFirstWalk = false;
  private isComparing = false;
  private isStopped = false;
  private readonly timers: NodeJS.Timeout[];
  private cancelCheck: () => void;
  private readonly onOwnAcl = (path: string): void => this.force(path);

  constructor(private readonly parts: WatchRecorderParts) {
    const { cluster, folder } = parts;
    this.setWatched(parts.watched);
    this.history = new WatchHistory(cluster, folder, this.roots);
    this.reads = new WatchReads(cluster, this.roots, this.history, () => this.writeSoon());
    this.flood = new FloodGuard(this.roots, this.reads.waiting);
    this.session = new ClusterSession(cluster);
    this.session.onOpen((client) => {
      client.onWatch((event) => this.onWatch(event));
      client.onAttached(() => this.catchUp(client));
      client.onWatchesLost(() => this.catchUp(client));
    });
    this.session.onChange(({ state }) => {
      if (state === 'connected') return;
      this.scans = null;
      this.setPhase('connecting');
    });
    this.session.hold();
    ownAclListeners(cluster.id).add(this.onOwnAcl);
    this.timers = [
      setInterval(() => void this.writeAll(), writeEveryMs),
      setInterval(() => this.tidy(), tidyEveryMs),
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

  /** The disk may be full, or the history damaged. */
  private fail(error: unknown): void {
    if (this.isStopped || isConnectionFault(error)) return;
    this.parts.failed(
      isKeeperError(error, 'UNIMPLEMENTED') ? 'noWatches' : 'ended',
      (error as Error).message,
    );
  }

  private tidy(): void {
    try {
      this.reads.tidy();
      const jumpedMs = this.history.tidy();
      if (jumpedMs === null) return;
      this.completeMs = Math.min(this.completeMs, jumpedMs);
      this.reads.waiting.forgetTime();
    } catch (error) {
      this.fail(error);
    }
  }

  private setPhase(phase: RecorderPhase): void {
    this.phase = phase;
    this.reportStatus();
  }

  private reportStatus(): void {
    if (this.isStopped) return;
    const { position, newestId } = this.history.writer;
    const zxid = position === null ? null : formatZxid(position);
    this.parts.status({ phase: this.phase, reason: null, zxid, znodes: this.history.known.size, newestId });
  }

  // --- roots ------------------------------------------------------------------------------------------------------

  /** Replaces the roots of users' watches. The others are recorded without a gap. */
  setWatched(watched: readonly HistoryRoot[]): void {
    const all: WatchRoot[] = [
      ...this.parts.subtrees.map((path) => ({ path, depth: Infinity, isUnlimited: true })),
      ...watched.map(({ path, depth }) => ({ path, depth, isUnlimited: false })),
    ];
    this.wanted = new Set(all.map(rootKey));
    for (const root of all) this.roots.add(root);
    this.scanSoon();
  }

  statusOf({ path, depth }: HistoryRoot): WatchStatus {
    const { state, fault } = this.session.view();
    const isOffline = this.phase === 'connecting' && (state !== 'connecting' || fault !== null);
    if (isOffline) return plainStatus('offline');
    if (this.phase !== 'level') return plainStatus('starting');
    return statusOfRoot(this.roots, this.roots.find({ path, depth, isUnlimited: false }));
  }

  /** Scans run one at a time, and those of an earlier connection end early. */
  private enqueue(scans: RootScans, work: () => Promise<void>): void {
    this.scanning = this.scanning
      .then(() => (scans.isOver() ? undefined : asPurpose(this.parts.cluster.id, 'live', work)))
      .catch((error: unknown) => (scans.isOver() ? undefined : this.fail(error)));
  }

  private scanSoon(): void {
    const { scans } = this;
    if (scans !== null && this.roots.all.some((root) => root.needsScan || this.isUnwanted(root)))
      this.enqueue(scans, () => this.updateRoots(scans));
  }

  private isUnwanted(root: Root): boolean {
    return !this.wanted.has(rootKey(root));
  }

  /** Loads before it removes, so that a watch that gets another mode keeps its old values. */
  private async updateRoots(scans: RootScans): Promise<void> {
    while (this.phase === 'level' && !scans.isOver()) {
      const due = this.roots.all.filter((root) => root.needsScan && !this.isUnwanted(root));
      const next = due.sort((one, other) => one.depth - other.depth || 0)[0];
      const unwanted = this.roots.all.find((root) => this.isUnwanted(root));
      // Their changes are reported while a large root is read, though without old values.
      for (const root of due.filter(({ isRecursive }) => !isRecursive)) await scans.setWatch(root);
      if (next !== undefined) await scans.load(next);
      else if (unwanted !== undefined) await scans.remove(unwanted);
      else return;
      await this.write();
      if (next === undefined) await scans.forget([...unwanted!.sizes.keys()]);
      this.reportStatus();
      this.readSoon();
    }
  }

  /** Finds what no event reports: a new ACL of a watched znode, room below a limit, and watches that nobody needs. */
  private checkRoots(): void {
    this.cancelCheck = clock.after(minuteMs, () => this.checkRoots());
    const { scans } = this;
    if (scans === null || this.checking === scans) return;
    this.checking = scans;
    this.enqueue(scans, async () => {
      this.checking = null;
      if (scans.hasUnusedWatches) return this.renew();
      this.checks += 1;
      await scans.checkRoots(this.checks % checksPerRetry === 0);
      this.readSoon();
      await this.updateRoots(scans);
    });
  }

  // --- after each connection --------------------------------------------------------------------------------------

  private catchUp(client: ZooKeeperClient): void {
    const { roots, history, reads } = this;
    const parts: ScanParts = { cluster: this.parts.cluster, roots, history, reads };
    const scans: RootScans = new RootScans(parts, client, () => this.isStopped || this.scans !== scans);
    this.scans = scans;
    this.setPhase('receiving');
    history.writer.clock.disconnected();
    this.enqueue(scans, async () => {
      await this.reading;
      reads.reset();
      for (const root of roots.all) await scans.setWatch(root);
      const denied = await deniedRoot(client, this.parts.subtrees);
      if (denied !== null && !this.isStopped) return this.parts.failed('denied', denied);
      // A new session may be on a member that has less than the known tree.
      if (client.status.state === 'connected') await client.sync('/');
      await this.compare(scans, client.lastZxid);
      if (scans.isOver()) return;
      this.setPhase('level');
      this.readSoon();
      await this.updateRoots(scans);
    });
  }

  /** The first walk only fills the known tree. */
  private async compare(scans: RootScans, from: bigint): Promise<void> {
    const { roots, history } = this;
    this.isComparing = false;
    if (history.isContinuous) await this.write();
    if (scans.isOver()) return;
    const sinceMs = history.writer.knownMs;
    this.isFirstWalk = !history.isContinuous;
    if (this.isFirstWalk) {
      history.known.clear();
      for (const root of roots.all) root.isLoaded = root.isComplete = false;
    } else history.noteCoverage();
    this.isComparing = true;
    const addGap = this.isFirstWalk ? null : await scans.compare(sinceMs!);
    for (const root of roots.all)
      if (!root.isLoaded && (addGap === null || root.isUnlimited) && !scans.isOver()) await scans.load(root);
    if (scans.isOver()) return;
    for (const root of roots.all) root.needsScan ||= !root.isLoaded || scans.outgrowsOneTime(root);
    if (addGap !== null) addGap();
    else {
      history.takeOver();
      if (sinceMs !== null) history.addGap(null, sinceMs, undefined);
    }
    this.isFirstWalk = this.isComparing = false;
    this.reads.noteUnreadable();
    this.completeMs = clock.now();
    history.noteZxid(from);
    await this.write(from);
  }

  // --- changes ----------------------------------------------------------------------------------------------------

  private onWatch(event: WatchEvent): void {
    if (this.flood.ignores(event.path)) return;
    this.reads.onEvent(event);
    const lapseOf = () => ({
      fromMs: Math.min(this.reads.oldestMs, clock.now()),
      zxid: this.history.quietZxid,
    });
    if (this.flood.relieve(lapseOf, performance.now())) this.reads.dropUncovered();
    if (this.reads.waiting.size <= waitingMax) return this.readSoon();
    this.reads.waiting.clear();
    this.catchUp(this.session.use());
  }

  private force(path: string): void {
    if (this.roots.covering(path).length > 0) this.reads.waiting.forceRead(path);
    this.readSoon();
  }

  private readSoon(): void {
    if (this.phase !== 'level' || this.reads.size === 0 || this.isStopped) return;
    this.reading ??= this.readSome().then(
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
        if (this.phase === 'level' && !this.isStopped) this.catchUp(this.session.use());
      },
    );
  }

  private async readSome(): Promise<boolean> {
    const [isUrgent, atMs] = [this.urgent > 0, performance.now()];
    if (!isUrgent && !this.flood.mayRead(atMs)) return false;
    this.flood.charge(this.reads.waiting.next(readBatchSize, atMs), atMs);
    return this.reads.readSome(this.session.use(), isUrgent);
  }

  /** Events precede later replies. So if none are pending, the history is complete up to the reply's zxid. */
  private async advance(): Promise<void> {
    const seen = parseZxid(clusterSession(this.parts.cluster).view().zxid) ?? 0n;
    if (this.phase !== 'level' || seen <= this.history.newestZxid) return;
    const client = this.session.use();
    const { scans } = this;
    if (client.lastZxid < seen) await roundTrip(client).catch(() => undefined);
    if (scans === this.scans && this.isIdle) this.history.noteZxid(client.lastZxid);
  }

  private get isIdle(): boolean {
    return (
      this.phase === 'level' &&
      this.reads.size === 0 &&
      this.reading === null &&
      this.flood.lapsedMs === Infinity
    );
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
    // Do not wait for an empty queue: under constant writes, it never is. A list leads to more reads.
    for (let left = Math.ceil(this.reads.size / readBatchSize) + 2; left > 0 && isOn(); left -= 1) {
      this.readSoon();
      await this.reading;
    }
    this.urgent -= 1;
    if (!isOn() || this.flood.lapsedMs < Infinity) return false;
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
    for (const root of this.roots.all)
      root.needsScan ||=
        this.scans?.outgrowsOneTime(root) === true || this.flood.isDue(root, performance.now());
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
    if (this.isStopped || this.isFirstWalk || this.phase === 'connecting') return;
    // The known tree is not yet the state at the end of the history.
    if (comparedZxid === null && this.phase !== 'level' && !this.history.isContinuous) return;
    // The net changes of a gap are written together, so that they can be put in order.
    if (comparedZxid === null && this.isComparing && !this.history.hasManyDrafts) return;
    const { reads, isIdle } = this;
    // A connection that is silent for a whole session timeout is dropped, so older events cannot be missing.
    const silentMs = clock.now() - this.parts.cluster.sessionTimeoutMs;
    if (isIdle) this.markComplete(Math.max(reads.waiting.datedMs, silentMs));
    else if (
      this.phase === 'level' &&
      Math.min(reads.oldestMs, this.flood.lapsedMs) > (silentMs + clock.now()) / 2
    )
      this.markComplete(silentMs);
    const quietZxid = isIdle && !reads.hasMissed ? this.session.use().lastZxid : comparedZxid;
    const count = await this.history.write({ completeMs: this.completeMs, quietZxid }, this.findsAuthors);
    if (count > 0) this.reportStatus();
  }

  async end(): Promise<void> {
    if (this.isIdle) this.markComplete(clock.now() - toleranceMs);
    this.reads.noteUnreadable();
    this.reads.addMissed();
    if (this.phase === 'level') await this.write();
    this.isStopped = this.reads.isStopped = true;
    for (const timer of [...this.timers, this.readTimer, this.writeTimer]) clearTimeout(timer ?? undefined);
    this.cancelCheck();
    ownAclListeners.made(this.parts.cluster.id)?.delete(this.onOwnAcl);
    void this.session.end();
    await Promise.all([this.reading, this.writing]);
    this.history.close();
  }
}
