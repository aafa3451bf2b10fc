import 'server-only';
import type { RecorderFailure, RecorderView } from '@/lib/api/recorder';
import { memberName, type Member } from '@/lib/base/connection-string';
import { Listeners } from '@/lib/base/store';
import { roundTrip } from '@/lib/client/presence';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import type { HistoryRoot } from '@/lib/data/history/reader';
import type { RecorderStatus } from '@/lib/data/history/recorder-messages';
import { isWithin } from '@/lib/protocol/path';
import { clusterDialer, hasTunnel } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import {
  prepareHistory,
  recordedHistoryOf,
  recorderFolder,
} from '@/lib/services/core/journal/recorded-history';
import { changeFeed } from '@/lib/services/tree/live/change-feed';
import { asPurpose } from '@/lib/services/core/meter/meter';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { Task } from '@/lib/services/core/periodic/tasks';
import { copyProviders } from '@/lib/services/core/trees/source';
import { AuditLogs } from './audit-logs';
import { hasCaughtUp, reportWrites } from './catching-up';
import { costOf } from './cost';
import { Interruptions, type RecorderReading } from './interruptions';
import { LeaderSearch } from './leader-search';
import { feedChanges, feedOf } from './live-feed';
import { observerId } from './observer-id';
import { RecorderProcess } from './process';
import { processSettings } from './process-settings';
import { recorderView } from './recorder-view';
import { limitsOf } from './retention';
import { noteSessions } from './session-clients';
import { chosenSubtrees } from './wanted';
import type { HistoryScope } from './watching/history-scope';
import { UserWatches } from './watching/user-watches';
import { WatchRecorder } from './watching/watch-recorder';
import { statusOfRecorder, type WatchStatus } from './watching/watch-status';
import { speakTls, findQuorumAddresses, type QuorumAddresses } from './quorum-addresses';

/**
 * Manages the recorder of a cluster, and chooses its source in `checkSource`. It is in one of these states:
 *
 * - Off (not `isOn`).
 * - Without a source: `starting`, or `failed` if it has a `fault`. The next check tries again.
 * - Following (`process`): an observer gets the quorum addresses, and finds the leader, because only it listens.
 * - Fallback (`watcher`): recursive watches record, because the members offer no quorum address, or all stay closed.
 *
 * With a source, the state is the phase that the source reports. Invariants:
 *
 * 1. There is at most one source, because both write the same history. A switch only ends the old one. The next check
 *    waits for that (`ending`), and starts the new one.
 * 2. The live stream gets a feed, and bulk reads get a copy of the tree, only from a `process` that is in sync.
 * 3. `stop` leaves users' watches running. `steerWatches` derives from the state whether they need their own source.
 */

const checkEveryMs = 10_000;
/** The interval while the quorum addresses are unknown. */
const checkSoonMs = 1_000;
/** How old the members' roles may be in a search for the leader, and while the fallback records. */
const readingsMs = 2_000;
const idleReadingsMs = 30_000;
/** A restart costs the leader nothing: the process connects only when its budget allows it. */
const restartMs = 5_000;
/** How long to try a closed port before using the fallback, and when to try it again. */
const closedMs = 10_000;
const closedRetryMs = 600_000;
/** The most znodes that the fallback may cover, because all their Stats are compared after each connection. */
const watchedMax = 100_000;

interface Fault {
  readonly fault: RecorderFailure;
  readonly reason: string | null;
}

export class ClusterRecorder {
  private isOn = false;
  private process: RecorderProcess | null = null;
  private watcher: WatchRecorder | null = null;
  /** What the watcher records. */
  private subtrees: readonly string[] = [];
  readonly users: UserWatches;
  private ending: Promise<void> = Promise.resolve();
  private status: RecorderStatus | null = null;
  private fault: Fault | null = null;
  private addresses: readonly Member[] = [];
  private loop: Loop | null = null;
  private task: Task | null = null;
  private auditLogs: AuditLogs | null = null;
  private explained: string | null = null;
  /** Since when no quorum address has answered, and until when the fallback is used. */
  private closedSince: number | null = null;
  private watchUntil = -Infinity;
  private ownId: number | null = null;
  private readonly listeners = new Listeners();

  readonly search: LeaderSearch;
  interruptions = new Interruptions();

  constructor(private readonly cluster: ClusterSettings) {
    this.search = new LeaderSearch(cluster);
    this.users = new UserWatches(
      cluster,
      () => this.listeners.notify(),
      () => hasCaughtUp(cluster, this),
    );
  }

  /** Calls the listener when the history has new changes, or its writer a new state. */
  readonly onChange = this.listeners.subscribe;

  /** Whether a WatchRecorder runs, as the fallback or for users' watches. */
  get hasWatcher(): boolean {
    return (this.watcher ?? this.users.recorder) !== null;
  }

  /** Whether users' watches get their changes from the leader. */
  get followsLeader(): boolean {
    return this.process !== null && !this.users.isActive;
  }

  /** Whether a history is open for writing, or about to be. */
  get isWriting(): boolean {
    return this.isOn || this.hasWatcher;
  }

  setWatched(roots: readonly HistoryRoot[]): void {
    this.users.setRoots(roots);
    this.watcher?.setWatched(this.coveredRoots);
    if (this.isOn) this.steerWatches();
  }

  private get coveredRoots(): HistoryRoot[] {
    return this.users.roots.filter(({ path }) => this.subtrees.some((root) => isWithin(path, root)));
  }

  /** Decides whether users' watches must run. */
  steerWatches(): void {
    const { state, users, watcher } = this;
    const coversAll = watcher === null || this.coveredRoots.length === users.roots.length;
    const isGone =
      state === 'off' || state === 'paused' || (state === 'failed' && this.fault?.fault !== 'ended');
    if (isGone || !coversAll) users.follow('absent');
    else users.follow(state === 'level' ? 'serves' : state === 'lagging' ? 'lags' : 'returns');
  }

  renewWatcher(): void {
    for (const watcher of [this.watcher, this.users.recorder]) watcher?.renew();
  }

  watchStatus(root: HistoryRoot): WatchStatus {
    const own = this.users.statusOf(root) ?? this.watcher?.statusOf(root) ?? null;
    if (own !== null) return own;
    const isOffline = clusterSession(this.cluster).view().state === 'disconnected';
    return statusOfRecorder(this.reading, this.status, isOffline);
  }

  /** Whether the fallback records. It sees only changes of znodes, and not every transaction. */
  get isWatching(): boolean {
    return this.watcher !== null;
  }

  get isInSync(): boolean {
    return this.status?.phase === 'level';
  }

  /** The socket of the recorder's copy of the tree. The fallback has no copy. */
  get copySocket(): string | null {
    return this.isInSync ? (this.process?.copySocket.path ?? null) : null;
  }

  /** Makes the fallback, or else users' watches, record everything up to now. Returns false if that fails. */
  async catchUp(checked: HistoryScope): Promise<boolean> {
    return (await (this.watcher ?? this.users.recorder)?.settle(checked)) ?? false;
  }

  applyRetention(): void {
    this.process?.retain(limitsOf(this.cluster));
  }

  start(): void {
    if (this.isOn || hasEnded(this.cluster)) return;
    this.isOn = true;
    copyProviders().set('recorder', ({ id }) => clusterRecorder.made(id)?.copySocket ?? null);
    this.fault = null;
    this.auditLogs = new AuditLogs(this.cluster);
    const failed = (error: Error): void => {
      this.endSources();
      this.onEnded(error.message);
    };
    this.interruptions = new Interruptions();
    this.task = new Task('recorder', { hasOwnProblem: true });
    this.loop = every('recorderSources', checkEveryMs, () => this.checkSource().catch(failed));
    this.scheduleCheck(0);
    this.steerWatches();
  }

  scheduleCheck(delayMs: number): void {
    this.loop?.runIn(delayMs);
  }

  /** Runs periodically, because a reconfiguration can change the quorum addresses. */
  private async checkSource(): Promise<void> {
    const quorum = await this.quorumAddresses();
    await this.ending;
    if (!this.isOn) return;
    if (this.isInSync) this.task?.succeeded();
    if (this.closedSince !== null) this.scheduleCheck(checkSoonMs);
    // While no member answers, keep the last known addresses.
    if (quorum === null) return this.scheduleCheck(checkSoonMs);
    // Keep them also if the members no longer name any.
    if (quorum.fault === 'unnamed' && this.process !== null && !this.isClosed(performance.now())) return;
    if (quorum.fault !== null) this.fault = { fault: quorum.fault, reason: null };
    if (quorum.fault === null && !this.isClosed(performance.now())) this.follow(quorum.addresses);
    else this.watch();
  }

  // --- a leader ---------------------------------------------------------------------------------------------------

  /** Searches the listed hosts if the members name no addresses, or only closed ones. */
  private async quorumAddresses(): Promise<QuorumAddresses | null> {
    const { cluster, search } = this;
    const named = await findQuorumAddresses(cluster);
    if (named === null || cluster.history.quorum.length > 0) return named;
    if (named.fault !== null && named.fault !== 'unnamed') return named;
    if (this.process !== null && this.isInSync)
      return search.found === null ? named : { addresses: [search.found], fault: null };
    const hasFailed = this.closedSince !== null || performance.now() < this.watchUntil;
    if (named.fault === null && !hasFailed && !search.hasSucceeded) return named;
    const found = await search.find(named.addresses, this.watcher === null ? readingsMs : idleReadingsMs);
    if (found === 'unknown') return named.fault === null && !search.hasSucceeded ? named : null;
    if (found === null) return named;
    if (memberName(found) !== this.addresses.map(memberName).join()) this.reopen();
    return { addresses: [found], fault: null };
  }

  private reopen(): void {
    this.closedSince = null;
    this.watchUntil = -Infinity;
  }

  private follow(addresses: readonly Member[]): void {
    if (this.watcher !== null) {
      this.endSources();
      return this.scheduleCheck(0);
    }
    const isSame = addresses.map(memberName).join() === this.addresses.map(memberName).join();
    if (isSame && this.process !== null) return;
    this.addresses = addresses;
    // The members name the quorum addresses, and only the console's dialer enforces `manage.hosts` on them.
    const isRelayed = hasTunnel(this.cluster) || this.cluster.source === 'form';
    const tunnel = isRelayed ? clusterDialer(this.cluster) : null;
    if (this.process === null) prepareHistory(this.cluster);
    this.process ??= new RecorderProcess(processSettings(this.cluster, this.serverId), tunnel, {
      status: (status) => this.handleStatus(status),
      sessions: () => noteSessions(this.cluster),
      written: () => this.listeners.notify(),
      changed: (changes, isMissed) =>
        changeFeed(this.cluster.id).publish(feedChanges(this.cluster, changes), isMissed),
      ended: (reason) => this.onEnded(reason),
    });
    this.process.follow(addresses);
  }

  private get serverId(): number {
    return (this.ownId ??= observerId(consoleHost().settings.dataDir, this.cluster.id));
  }

  private handleStatus(status: RecorderStatus): void {
    const wasInSync = this.isInSync;
    this.status = status;
    if (this.isInSync !== wasInSync) this.onSyncChanged();
    if (this.process !== null) {
      if (status.phase === 'level') this.fault = this.explained = this.closedSince = null;
      else if (status.phase === 'paused' || status.phase === 'receiving' || status.phase === 'lagging')
        this.reachedLeader();
      else if (status.reason !== null) void this.explain(status.reason);
      if (status.phase === 'receiving' && (status.behindSeconds ?? 0) > 1)
        void reportWrites(this.cluster, this.process);
    }
    this.steerWatches();
    this.listeners.notify();
  }

  /** Earlier connection failures no longer apply. The reason for a crash does, because it may have caused a pause. */
  private reachedLeader(): void {
    this.explained = this.closedSince = null;
    if (this.fault?.fault !== 'ended') this.fault = null;
  }

  /** The live stream uses the recorder while it is in sync, and sets watches otherwise. */
  private onSyncChanged(): void {
    const { cluster, process, isInSync: inSync } = this;
    const history = inSync ? recordedHistoryOf(cluster) : recordedHistoryOf.made(cluster.id);
    if (history !== undefined) history.isRecorderCaughtUp = inSync;
    changeFeed(cluster.id).set(inSync && process !== null ? feedOf(cluster, process) : null);
    // The recorder did not see existing sessions open, so their clients are looked up.
    if (inSync) noteSessions(cluster);
    if (inSync) this.interruptions.reset();
  }

  /** Diagnoses each reason once. A leader that requires TLS drops a plain connection like any other disconnect. */
  private async explain(reason: string): Promise<void> {
    if (this.explained === reason) return;
    this.explained = reason;
    const { cluster } = this;
    // Without a leader there is nothing to explain.
    const serves = asPurpose(cluster.id, 'probe', () => roundTrip(clusterSession(cluster).use()));
    const isServing = await serves.then(
      () => true,
      () => false,
    );
    // Without a ticket, nothing may connect to the leader.
    const isTls = isServing && !reason.includes('Kerberos: ') && (await speakTls(cluster, this.addresses));
    if (this.explained !== reason) return;
    if (!isServing) return void (this.explained = null);
    const isClosed = reason.includes('cannot be reached');
    const wantsTls = isTls && (cluster.history.tls === null || isClosed);
    this.fault = { fault: wantsTls ? 'tls' : isClosed ? 'closed' : 'refused', reason };
    if (this.fault.fault !== 'closed') return;
    this.closedSince ??= performance.now();
    this.scheduleCheck(0);
  }

  /** Whether to use the fallback. All quorum ports are also closed during an election, so it waits for `closedMs`. */
  private isClosed(now: number): boolean {
    if (this.closedSince !== null && now - this.closedSince >= closedMs) {
      this.closedSince = null;
      this.watchUntil = now + closedRetryMs;
    }
    return now < this.watchUntil;
  }

  private onEnded(reason: string): void {
    if (!this.isOn) return;
    const { log } = consoleHost();
    log.warn({ event: 'recorderEnded', cluster: this.cluster.id, reason }, 'a recorder exited unexpectedly');
    this.task?.countFailure(reason);
    this.interruptions.noteExit(clock.now(), reason);
    this.fault = { fault: 'ended', reason };
    this.process = this.status = null;
    this.onSyncChanged();
    this.steerWatches();
    this.listeners.notify();
    this.scheduleCheck(restartMs);
  }

  // --- the fallback -----------------------------------------------------------------------------------------------

  private watch(): void {
    if (this.watcher !== null) return;
    const { cluster } = this;
    const subtrees = chosenSubtrees(cluster);
    const { znodes } = costOf(cluster);
    const isTooLarge = subtrees.length === 0 && (znodes ?? 0) > watchedMax;
    if (this.process !== null) {
      this.endSources();
      return this.scheduleCheck(0);
    }
    if (isTooLarge) {
      this.fault = { fault: 'tooLarge', reason: null };
      return this.steerWatches();
    }
    prepareHistory(cluster);
    this.subtrees = subtrees.length === 0 ? ['/'] : subtrees;
    this.watcher = new WatchRecorder({
      cluster,
      folder: recorderFolder(cluster),
      subtrees: this.subtrees,
      watched: this.coveredRoots,
      status: (status) => this.handleStatus(status),
      failed: (fault, reason) => {
        this.endSources();
        // If members lack recursive watches, keep the fault of the quorum address, because the user can fix that one.
        const isFixable = this.fault?.fault === 'unnamed' || this.fault?.fault === 'closed';
        if (fault !== 'noWatches' || !isFixable) this.fault = { fault, reason };
        this.steerWatches();
        this.scheduleCheck(closedRetryMs);
      },
    });
  }

  private endSources(): void {
    const { process, watcher } = this;
    this.process = this.watcher = this.status = null;
    this.onSyncChanged();
    const { log } = consoleHost();
    this.ending = Promise.all([this.ending, process?.end(), watcher?.end()]).then(
      () => undefined,
      (error: unknown) =>
        log.warn({ event: 'recorderNotEnded', err: error }, 'a recorder did not shut down cleanly'),
    );
  }

  /** Stops the recorder. Users' watches that run go on. */
  async stop(): Promise<void> {
    this.isOn = false;
    this.loop?.stop();
    this.task?.stop();
    this.auditLogs?.stop();
    this.fault = this.explained = null;
    this.reopen();
    this.search.forget();
    this.endSources();
    await this.ending;
  }

  async stopWithWatches(): Promise<void> {
    await Promise.all([this.stop(), this.users.stop()]);
  }

  get state(): RecorderView['state'] {
    if (!this.isOn) return 'off';
    if (this.process === null && this.watcher === null) return this.fault === null ? 'starting' : 'failed';
    return this.status?.phase ?? 'starting';
  }

  get reading(): RecorderReading {
    return {
      state: this.state,
      fault: this.fault?.fault ?? null,
      reason: this.fault?.reason ?? this.status?.reason ?? null,
      behindSeconds: this.status?.behindSeconds ?? null,
      pause: this.status?.pause?.cause ?? null,
    };
  }

  view(): RecorderView {
    const source = this.watcher === null ? 'leader' : 'watch';
    const { addresses, serverId, status } = this;
    return recorderView(this.cluster, this.reading, { source, addresses, serverId, pause: status?.pause });
  }
}

export const clusterRecorder = perCluster(
  'recorders',
  (cluster: ClusterSettings) => new ClusterRecorder(cluster),
  (recorder) => recorder.stopWithWatches(),
);
