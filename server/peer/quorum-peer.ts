import { withPhrase } from '@/lib/base/with-phrase';
import { formatZxid, zxidNone } from '@/lib/protocol/zxid';
import { FastLeaderElection, type ElectionHost } from '@/server/election/fast-leader-election';
import type { Notification, ServerState, Vote } from '@/server/election/notification';
import { ReadOnlyPath } from '@/server/processors/read-only-path';
import type { QuorumConfig, QuorumServer, ServerId } from '@/server/quorum/contract';
import { specialPaths } from '@/server/tree/data-tree';
import type { Leader } from '@/server/zab/leader';
import type { Learner } from '@/server/zab/learner';
import { Following, type Target } from './following';
import { withHeldOutput } from './held-output';
import { Leading } from './leading';
import { losesLeader, Membership } from './membership';
import { leaderEndpoints, ObserverMasters } from './observer-masters';
import type { PeerOptions } from './options';
import { ResizeGuard } from './resize-guard';

/** The minimum time in LOOKING before read-only mode starts, or one tick if that is longer. */
const readOnlyGraceMs = 2_000;

/**
 * One member of an ensemble (Apache's QuorumPeer). It looks for a leader, then leads, follows or observes until that
 * role ends, and looks again. It uses no sockets, files or clocks directly, so the simulation runs this same class.
 */
export class QuorumPeer implements ElectionHost {
  state: ServerState = 'LOOKING';
  /** The monotonic time at which the current state began. */
  stateSinceMs = 0;
  /** The duration of the last election, or −1 before the first. */
  electionMs = -1;
  /** The time since which it has had no leader to serve clients with, or null while it serves. */
  private lookingSinceMs: number | null = null;
  private role: Leading | Following | null = null;
  private readonly membership: Membership;
  /** Null without `safeResizeEnabled`. */
  readonly electorate: ResizeGuard | null;
  private readonly election: FastLeaderElection;
  /** The next leader, as designated by the reconfig that this server committed last. */
  private successor: ServerId | null = null;
  private readonly masters: ObserverMasters;
  private timer: { cancel(): void } | null = null;
  /** The timer that starts read-only mode. */
  private graceTimer: { cancel(): void } | null = null;
  private isStopped = false;
  private readonly options: PeerOptions;

  constructor(given: PeerOptions) {
    const options = (this.options = { ...given, ports: withHeldOutput(given.ports) });
    const { settings, ports } = options;
    this.membership = new Membership(options, settings.serverId);
    this.electorate = ports.voters && new ResizeGuard(options, this.membership, ports.voters);
    const { election, timers } = ports;
    this.masters = new ObserverMasters(settings.observerMasterPort, ports.random);
    this.election = new FastLeaderElection(
      { serverId: settings.serverId, ...settings.election },
      {
        send: (to, bytes) => election.send(to, bytes),
        connectAll: () => election.connectAll(),
        after: (ms, event) => timers.after(ms, event),
      },
      this,
    );
  }

  start(nowMs: number): void {
    this.stateSinceMs = nowMs;
    this.options.log.info(`Server ${this.serverId} is LOOKING for a leader.`);
    this.membership.start();
    this.electorate?.start(this.options.history.lastLogged !== zxidNone);
    this.elect();
  }

  /** Releases everything. No further events are handled. */
  stop(): void {
    this.isStopped = true;
    this.leaveRole('this server stops');
    this.election.stop();
  }

  get serverId(): ServerId {
    return this.options.settings.serverId;
  }

  get config(): QuorumConfig {
    return this.membership.config;
  }

  get lastSeen(): QuorumConfig | null {
    return this.membership.lastSeen;
  }

  get self(): QuorumServer | undefined {
    return this.membership.self;
  }

  get leader(): Leader | null {
    return this.role instanceof Leading ? this.role.leader : null;
  }

  get learner(): Learner | null {
    return this.role instanceof Following ? this.role.learner : null;
  }

  get vote(): Vote {
    return this.election.current;
  }

  /** The current leader, which may be this server. Null while LOOKING. */
  get leaderId(): ServerId | null {
    return this.state === 'LOOKING' ? null : this.vote.leader;
  }

  /** The server that an observer receives its transactions from. Null in other states. */
  get masterId(): ServerId | null {
    return this.state === 'OBSERVING' && this.role instanceof Following ? this.role.masterId : null;
  }

  /** The Zab phase, as mntr and the AdminServer name it. */
  get phase(): string {
    if (this.state === 'LOOKING') return 'election';
    return (this.leader?.phase ?? this.learner?.phase ?? 'DISCOVERY').toLowerCase();
  }

  private become(state: ServerState): void {
    const { vote, options } = this;
    options.log.info(
      `server.${this.serverId} ${this.state} -> ${state} electionEpoch=${vote.electionEpoch} peerEpoch=${vote.peerEpoch} zxid=${formatZxid(options.history.lastLogged)}`,
    );
    this.state = state;
    this.stateSinceMs = options.ports.clock.monotonicMs();
  }

  // Election.

  private elect(): void {
    const { ports, history } = this.options;
    const startElection = (): void => {
      if (this.isStopped || this.state !== 'LOOKING' || this.election.isLooking) return;
      this.scheduleReadOnly();
      this.options.meter?.looking();
      this.lookingSinceMs ??= ports.clock.monotonicMs();
      this.election.lookForLeader({
        isVoter: this.membership.isVoter,
        lastLogged: history.lastLogged,
        currentEpoch: ports.storage.epochs.currentEpoch,
      });
    };
    // The zxid in a vote must be on disk.
    ports.storage.whenSynced(() => history.whenSettled(startElection));
  }

  /** Starts read-only mode if the election takes long enough to suggest a partition. The state stays LOOKING. */
  private scheduleReadOnly(): void {
    const { settings, ports, pipeline, log } = this.options;
    if (!settings.readOnlyModeEnabled || pipeline.isServing) return;
    this.graceTimer?.cancel();
    this.graceTimer = ports.timers.after(Math.max(readOnlyGraceMs, settings.zab.tickTimeMs), () => {
      pipeline.serve(new ReadOnlyPath(pipeline));
      log.info(
        `Server ${this.serverId} is cut off from its quorum: it serves reads to clients that allow read-only mode.`,
      );
    });
  }

  notified(from: ServerId, notification: Notification, nowMs: number): void {
    if (!this.isStopped) this.election.receive(from, notification, nowMs);
  }

  newerConfig(text: string): boolean {
    const config = this.membership.read(text, 'a notification');
    if (config === null || !this.membership.activate(config)) return false;
    this.election.stop();
    this.elect();
    return true;
  }

  elected(vote: Vote, nowMs: number): void {
    if (this.electorate !== null) this.electorate.refusal = null;
    this.electionMs = nowMs - this.stateSinceMs;
    if (this.membership.isVoter) this.options.meter?.elected(this.electionMs);
    this.assumeRole(vote, nowMs);
  }

  private assumeRole(vote: Vote, nowMs: number): void {
    this.stopServing('a quorum has formed');
    if (vote.leader === this.serverId) this.lead(nowMs);
    else this.follow(vote);
    this.scheduleTick();
  }

  // Roles.

  private get zabParts() {
    const { settings, ports, history, database, meter, burstLog } = this.options;
    return {
      meter,
      logSync: (kind: string, sentence: string) => burstLog.info(kind, sentence),
      logLoss: (kind: string, sentence: string) => burstLog.warn(kind, sentence),
      yieldTo: ports.yieldTo,
      serverId: this.serverId,
      settings: settings.zab,
      history,
      storage: ports.storage,
      state: database,
    };
  }

  private lead(nowMs: number): void {
    const { ports, limitedLog } = this.options;
    this.become('LEADING');
    this.election.setState('LEADING', ports.storage.epochs.currentEpoch);
    const { config, lastSeen } = this;
    const warn = (sentence: string): void => limitedLog.warn(sentence);
    const leading = new Leading(
      this.options,
      { ...this.zabParts, config, lastSeen, succession: this.electorate, warn, nowMs },
      {
        established: (epoch) => {
          this.markExact();
          this.membership.republish();
          this.election.setState('LEADING', epoch);
          this.recordAvailable();
        },
        configProposed: (proposed) => this.membership.see(proposed),
        configCommitted: (committed, designated) => this.committed(committed, designated),
        ended: (reason, phrase) => this.ended(reason, phrase),
      },
    );
    this.role = leading;
    leading.leader.start();
  }

  private follow(vote: Vote): void {
    const { isObserver } = this.membership;
    const state = isObserver ? 'OBSERVING' : 'FOLLOWING';
    this.become(state);
    this.election.setState(state, Number(vote.peerEpoch));
    const target = this.target(vote.leader, isObserver);
    const configVersion = this.config.version;
    this.role = new Following(this.options, { ...this.zabParts, isObserver, configVersion }, target, {
      config: () => this.config,
      synchronizing: (epoch, lists) => this.electorate?.adopt(epoch, lists, vote.leader),
      serving: (epoch) => this.startedFollowing(state, epoch),
      configProposed: (text) => this.configProposed(text),
      reconfigCommitted: (text, designated) => this.reconfigured(text, designated),
      ended: (reason, phrase) => this.ended(reason, phrase),
    });
  }

  /** The leader's endpoints, or the observer masters' if configured. A random delay staggers the observers. */
  private target(leader: ServerId, isObserver: boolean): Target {
    const { config, lastSeen, masters } = this;
    const { observerMasterPort, observerReconnectDelayMs } = this.options.settings;
    const delayMs = isObserver ? this.randomMs(observerReconnectDelayMs) : 0;
    const leadersOwn = this.electorate?.candidate(leader)?.config ?? null;
    if (!isObserver || observerMasterPort === 0)
      return { endpoints: leaderEndpoints(leader, config, lastSeen, leadersOwn), delayMs, reached() {} };
    return {
      delayMs: masters.isExhausted ? delayMs : 0,
      endpoints: masters.nextEndpoints(config),
      reached: (serverId) => masters.reached(serverId),
    };
  }

  private randomMs(belowMs: number): number {
    return belowMs === 0 ? 0 : Math.floor(this.options.ports.random() * belowMs);
  }

  private recordAvailable(): void {
    const { meter, ports } = this.options;
    const since = this.lookingSinceMs;
    this.lookingSinceMs = null;
    if (since !== null) meter?.available(this.state === 'LEADING', ports.clock.monotonicMs() - since);
  }

  private startedFollowing(state: ServerState, epoch: number): void {
    this.markExact();
    this.electorate?.established(epoch, false);
    this.election.setState(state, epoch);
    this.recordAvailable();
    const syncMode = this.role instanceof Following ? this.role.learner?.syncMode : null;
    const { masterId } = this;
    const via = masterId === null || masterId === this.leaderId ? '' : ` behind server ${masterId}`;
    this.options.log.info(
      `${state === 'OBSERVING' ? 'Observing' : 'Following'} server ${this.leaderId}${via}, epoch ${epoch}, synchronized by ${syncMode}. Peer state changed: ${state.toLowerCase()} - broadcast.`,
    );
    this.activateSettledConfig(epoch);
  }

  /** A member that begins to serve has applied everything that a fuzzy snapshot can contain. */
  private markExact(): void {
    const { database, ports } = this.options;
    database.markExact();
    if (database.needsSnapshot) ports.storage.beginSnapshot();
  }

  private leaveRole(reason: string): void {
    this.timer?.cancel();
    this.timer = null;
    const { role } = this;
    this.role = this.successor = null;
    role?.close(reason);
    this.stopServing(reason);
  }

  private stopServing(reason: string): void {
    this.graceTimer?.cancel();
    this.graceTimer = null;
    this.options.pipeline.stop();
    this.options.dropClients(reason);
  }

  private ended(reason: string, phrase?: string): void {
    if (this.isStopped || this.state === 'LOOKING') return;
    this.options.log.warn(
      withPhrase(phrase, `Server ${this.serverId} is no longer ${this.state}: ${reason}.`),
    );
    const wasObserver = this.state === 'OBSERVING';
    const { successor } = this;
    if (successor !== null) return this.reassigned(successor, reason);
    this.leaveRole(reason);
    this.become('LOOKING');
    const { ports, settings } = this.options;
    const delayMs = wasObserver ? this.randomMs(settings.observerElectionDelayMs) : 0;
    if (delayMs === 0) this.elect();
    else ports.timers.after(delayMs, () => this.elect());
  }

  private scheduleTick(): void {
    const { ports, settings } = this.options;
    this.timer?.cancel();
    this.timer = ports.timers.after(settings.zab.tickTimeMs / 2, (nowMs) => {
      this.scheduleTick();
      this.leader?.tick(nowMs);
      this.learner?.tick(nowMs);
      this.options.history.compact();
    });
    if (this.role === null) this.timer.cancel();
  }

  // Disk events, and the flush after every event.

  /** The oldest `count` pending log entries are now on disk. */
  logSynced(count: number, nowMs: number): void {
    const { history } = this.options;
    history.synced(count);
    this.leader?.logSynced(history.lastSynced, nowMs);
    this.learner?.logSynced(history.lastSynced, nowMs);
  }

  flush(): void {
    this.leader?.flush();
    this.learner?.flush();
  }

  // Configuration.

  private configProposed(text: string): void {
    const config = this.membership.read(text, 'a proposal');
    if (config !== null) this.membership.see(config);
  }

  /** Handles a config that this server committed as leader. It may designate another leader. */
  private committed(config: QuorumConfig, designatedLeader: ServerId): void {
    if (designatedLeader !== this.serverId) this.successor = designatedLeader;
    this.membership.activate(config);
  }

  /** Handles a reconfig that the leader committed. */
  private reconfigured(text: string, designatedLeader: ServerId): void {
    const config = this.membership.read(text, specialPaths.config);
    const wasObserver = this.membership.isObserver;
    if (config === null || !this.membership.activate(config)) return;
    if (this.role instanceof Following) this.role.listenForObservers();
    if (designatedLeader === this.leaderId && wasObserver === this.membership.isObserver) return;
    this.reassigned(designatedLeader, `the ensemble was reconfigured, server ${designatedLeader} leads it`);
  }

  /** On UPTODATE, activates the config from NEWLEADER and publishes it, replacing the one from any snapshot. */
  private activateSettledConfig(epoch: number): void {
    const { membership, leaderId } = this;
    const { config: before, lastSeen, isObserver: wasObserver } = membership;
    const isSettled = membership.isSettled(epoch, this.options.history.lastCommitted);
    if (lastSeen === null || !isSettled || !membership.activate(lastSeen)) return membership.publish();
    if (wasObserver !== membership.isObserver || losesLeader(before, membership.config, leaderId!))
      this.ended('the ensemble was reconfigured meanwhile');
  }

  /** Assumes the role that a reconfig assigns, without an election. So does every server that received the reconfig. */
  private reassigned(designatedLeader: ServerId, reason: string): void {
    const { ports, history, log } = this.options;
    log.info(`Server ${this.serverId} is no longer ${this.state}: ${reason}.`);
    this.leaveRole(reason);
    this.become('LOOKING');
    this.election.appoint(designatedLeader, history.lastLogged);
    ports.storage.whenSynced(() => {
      if (this.isStopped || this.state !== 'LOOKING' || this.election.isLooking) return;
      this.assumeRole(this.vote, ports.clock.monotonicMs());
    });
  }
}
