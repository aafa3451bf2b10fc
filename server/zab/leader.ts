import { assert } from '@/lib/base/assert';
import type { JuteWriter } from '@/lib/jute/writer';
import { formatZxid, makeZxid, zxidCounter, zxidNone } from '@/lib/protocol/zxid';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import { parseQuorumText } from '@/server/quorum/quorum-config';
import { formatVoterLists, isDecisive } from '@/server/quorum/voter-lists';
import type { SyncOffer } from './learner-sync';
import { Broadcast } from './broadcast';
import { countLearners } from './census';
import { Commits } from './commits';
import { Discovery } from './discovery';
import type { LearnerHandler } from './learner-handler';
import { LearnerMaster } from './learner-master';
import { LearnerRequests } from './learner-requests';
import type { LeaderOptions } from './options';
import { handlerPhrases, leaderPhrases } from './phrases';
import { reconfigText } from './reconfig-txn';

/**
 * The leader's side of Zab (Apache's Leader): discovery (a quorum accepts a new epoch), synchronization (every learner
 * gets the leader's history), and broadcast (proposals are committed in order once a quorum has them on disk).
 *
 * Durability rules:
 * - acceptedEpoch is on disk before LEADERINFO is sent, so a restarted leader never offers the same epoch again.
 * - currentEpoch is on disk before NEWLEADER is sent, so this server is at least as far as any that acknowledges it.
 * - The leader's own acknowledgement counts only once its log is on disk. The tail was synced before the election.
 */

/** The leader steps down when fewer zxids are left in its epoch. This is more than one tick can use. */
const countersReserved = 0x10_0000n;
const counterMax = 0xffff_ffffn;

type Phase = 'DISCOVERY' | 'SYNCHRONIZATION' | 'BROADCAST' | 'ended';

export class Leader extends LearnerMaster<LeaderOptions> {
  phase: Phase = 'DISCOVERY';
  protected readonly stream: Broadcast;
  protected readonly requestHandler: LearnerRequests;
  private readonly discovery: Discovery;
  private readonly commits: Commits;
  /** A config that was proposed but not committed when this leader began. Becoming established commits it. */
  private lastSeen: QuorumConfig | null;
  private ticks = 0;
  private readonly startedMs: number;

  constructor(options: LeaderOptions) {
    super(options);
    const { config, lastSeen, nowMs, serverId, storage, history } = options;
    this.lastSeen = lastSeen !== null && lastSeen.version > config.version ? lastSeen : null;
    this.startedMs = nowMs;
    this.discovery = new Discovery(serverId, storage.epochs.acceptedEpoch);
    this.stream = new Broadcast(history, storage.log, this.handlers);
    this.requestHandler = this.makeRequests();
    const resume = (atMs: number): void => this.chunkDone(atMs);
    const yields = (): boolean => options.yieldTo?.(resume) ?? false;
    this.commits = new Commits(options, this.stream, this.requestHandler, yields);
  }

  private makeRequests(): LearnerRequests {
    const { stream, options } = this;
    return new LearnerRequests({
      host: options.host,
      get lastProposed() {
        return stream.lastProposed;
      },
      get outstanding() {
        return options.history.uncommitted.size;
      },
      flush: () => this.flush(),
    });
  }

  /** Proceeds at once if this server is a quorum by itself. */
  start(): void {
    this.tryChooseEpoch();
  }

  /** The epoch that this leader proposes, or null until a quorum has registered. */
  override get epoch(): number | null {
    return this.discovery.epoch;
  }

  /** The last zxid proposed, or the epoch's zxid with counter 0. */
  override get lastProposed(): bigint {
    return this.stream.lastProposed;
  }

  get config(): QuorumConfig {
    return this.commits.config;
  }

  /** The last config seen, committed or not. */
  get newestConfig(): QuorumConfig {
    return this.commits.pendingConfig ?? this.lastSeen ?? this.config;
  }

  /** Returns learner and proposal statistics for mntr. */
  stats() {
    const { lastProposed, requestHandler, stream } = this;
    return {
      ...countLearners(this.handlers, this.config),
      lastProposed,
      pendingSyncs: requestHandler.pendingSyncs,
      proposalBytes: stream.proposalBytes,
    };
  }

  get outstanding(): number {
    return this.options.history.uncommitted.size;
  }

  protected override get isServing(): boolean {
    return this.phase === 'BROADCAST';
  }

  protected override get isEnded(): boolean {
    return this.phase === 'ended';
  }

  protected override get configVersion(): bigint {
    return this.newestConfig.version;
  }

  protected override departed(handler: LearnerHandler): void {
    this.discovery.forget(handler.serverId);
  }

  override chunkDone(nowMs: number): void {
    this.nowMs = nowMs;
    if (this.phase === 'BROADCAST') this.commits.advance(nowMs);
  }

  // Discovery.

  protected override refusal(): null {
    return null;
  }

  protected override registered(handler: LearnerHandler, acceptedEpoch: number): void {
    if (this.epoch !== null) return this.offerEpoch(handler);
    if (!handler.isObserver) this.discovery.accepted(handler.serverId, acceptedEpoch);
    this.tryChooseEpoch();
  }

  private tryChooseEpoch(): void {
    if (this.epoch !== null || !this.isQuorum(this.discovery.registered)) return;
    const epoch = this.discovery.chooseEpoch();
    this.options.storage.epochs.setAcceptedEpoch(epoch);
    this.stream.lastProposed = makeZxid(BigInt(epoch), 0n);
    this.versionFirstConfig();
    for (const handler of this.handlers) if (handler.phase === 'registered') this.offerEpoch(handler);
    this.tryBeginSync();
  }

  /** Assigns a version to a config that has none, so that it takes precedence over a new member's file. */
  private versionFirstConfig(): void {
    if (!this.options.settings.reconfigEnabled || this.newestConfig.version !== 0n) return;
    this.lastSeen = this.config.withVersion(this.lastProposed);
    this.options.host.configProposed(this.lastSeen);
  }

  /** Learners that do not know the voter lists read only the protocol version before them. */
  protected override leaderInfo(): Buffer {
    const { succession } = this.options;
    if (!succession) return super.leaderInfo();
    return Buffer.concat([super.leaderInfo(), Buffer.from(formatVoterLists(succession.lists))]);
  }

  private isQuorum(serverIds: ReadonlySet<ServerId>): boolean {
    if (this.options.succession?.lists.some((list) => !isDecisive(list, serverIds))) return false;
    return this.commits.hasQuorum(serverIds) && (this.lastSeen?.hasQuorum(serverIds) ?? true);
  }

  protected override onAckEpoch(handler: LearnerHandler, currentEpoch: number): void {
    // An empty server reports −1 too. It counts only if it is being added, and so cannot have lost any data.
    const isNewcomer =
      handler.peerZxid === zxidNone &&
      this.options.succession?.lists[0]!.includes(handler.serverId) === false;
    if (!handler.isObserver && (currentEpoch !== -1 || isNewcomer) && this.phase === 'DISCOVERY') {
      if (this.isAhead(currentEpoch, handler.peerZxid)) {
        return this.refuse(
          handler,
          `it is ahead of this leader, at epoch ${currentEpoch} and zxid ${formatZxid(handler.peerZxid)}`,
          handlerPhrases.ahead,
        );
      }
      this.discovery.epochAcknowledged(handler.serverId);
    }
    if (this.phase === 'DISCOVERY') this.tryBeginSync();
    else this.synchronize(handler);
  }

  private isAhead(currentEpoch: number, zxid: bigint): boolean {
    const own = this.options.storage.epochs.currentEpoch;
    return currentEpoch > own || (currentEpoch === own && zxid > this.options.history.lastLogged);
  }

  // Synchronization.

  private tryBeginSync(): void {
    if (this.phase !== 'DISCOVERY' || !this.isQuorum(this.discovery.following)) return;
    this.options.succession?.beginsEpoch(this.epoch!);
    this.options.storage.epochs.setCurrentEpoch(this.epoch!);
    this.phase = 'SYNCHRONIZATION';
    this.discovery.newLeaderAcknowledged(this.options.serverId);
    for (const handler of this.handlers) if (handler.phase === 'elected') this.synchronize(handler);
    this.tryEstablish();
  }

  protected override syncOffer(): SyncOffer {
    return {
      epoch: this.epoch!,
      config: this.lastSeen ?? this.config,
      inheritTail: this.phase === 'BROADCAST' ? null : () => this.inheritTail(),
    };
  }

  protected override synchronize(handler: LearnerHandler): void {
    this.commits.forget(handler.serverId);
    super.synchronize(handler);
  }

  /**
   * Commits the tail that a quorum has or is about to get, regardless of who proposed it. If the quorum never gets it,
   * a later TRUNC reloads the state.
   */
  private inheritTail(): void {
    const { history, host } = this.options;
    while (history.uncommitted.size > 0) host.inherited(history.commit(), this.nowMs);
  }

  private tryEstablish(): void {
    if (this.phase !== 'SYNCHRONIZATION' || !this.isQuorum(this.discovery.syncedServers)) return;
    // A leader that is a quorum by itself gets here before its epochs are on disk.
    const { storage } = this.options;
    if (storage.isSaving) return storage.whenSaved(() => this.tryEstablish());
    this.options.succession?.established(this.epoch!, true);
    this.phase = 'BROADCAST';
    const { history, host, serverId } = this.options;
    // The learners already received these commits during synchronization.
    this.inheritTail();
    this.commits.acknowledged(serverId, history.lastSynced);
    host.established(this.epoch!, this.nowMs);
    this.sendUpToDateToAll();
    const { lastSeen } = this;
    this.lastSeen = null;
    if (lastSeen !== null) this.commits.complete(lastSeen, this.discovery.syncedServers);
  }

  protected override learnerSynced(handler: LearnerHandler): void {
    if (handler.isObserver) return;
    this.discovery.newLeaderAcknowledged(handler.serverId);
    this.tryEstablish();
  }

  // Broadcast: from learners.

  protected override proposalAcknowledged(handler: LearnerHandler, zxid: bigint): void {
    handler.acknowledged(zxid, this.lastProposed, this.nowMs);
    if (!handler.isObserver) this.commits.acknowledged(handler.serverId, zxid);
  }

  // Broadcast: from the local pipeline.

  /** Queues a local client's sync. `syncDone(tag)` follows, at once if no proposal is outstanding. */
  sync(tag: unknown, nowMs: number): void {
    this.nowMs = nowMs;
    this.requestHandler.sync(tag, nowMs);
  }

  /** Begins a proposal. The payload is written in place, and `end` seals, logs and sends it. */
  begin(): JuteWriter {
    return this.stream.begin();
  }

  end(zxid: bigint): void {
    assert(this.phase === 'BROADCAST', 'a proposal came while this server does not lead');
    this.stream.end(zxid);
    const { payload } = this.options.history.uncommitted.last!;
    this.options.meter?.proposed(payload);
    const text = reconfigText(payload);
    if (text !== null) this.commits.reconfigProposed(zxid, parseQuorumText(text));
  }

  /** Whether this server and its synced followers, except those demoted to observers, are a quorum of `config`. */
  followersAreQuorumOf(config: QuorumConfig): boolean {
    const synced = new Set([this.options.serverId]);
    for (const { phase, isObserver, serverId } of this.handlers)
      if (phase === 'synced' && !isObserver && !this.config.observers.has(serverId)) synced.add(serverId);
    return config.hasQuorum(synced);
  }

  /** The local log is on disk up to `zxid`. */
  logSynced(zxid: bigint, nowMs: number): void {
    this.nowMs = nowMs;
    if (this.phase !== 'BROADCAST') return;
    this.options.meter?.selfAcknowledged(zxid);
    this.commits.acknowledged(this.options.serverId, zxid);
    this.commits.advance(nowMs);
  }

  override flush(): void {
    this.stream.flush(this.nowMs);
  }

  // Timers.

  /** Called twice per tick. Sends pings, and checks the quorum on every second call. */
  tick(nowMs: number): void {
    this.nowMs = nowMs;
    if (this.phase === 'ended') return;
    // The learners have received the reconfig's commit by now.
    if (this.commits.successor !== null)
      return this.finish(`server ${this.commits.successor} leads the new ensemble`);
    const { settings } = this.options;
    this.checkLimits();
    if (this.phase !== 'BROADCAST') {
      if (nowMs - this.startedMs > settings.initLimitMs)
        this.finish(`no quorum followed within ${settings.initLimitMs} ms (initLimit)`, this.timeoutPhrase());
      return;
    }
    if (this.isEpochSpent()) return this.finish('this epoch is running out of zxids', leaderPhrases.rollover);
    this.pingAll();
    this.ticks += 1;
    if (this.ticks % 2 === 0) this.checkQuorum();
  }

  private timeoutPhrase(): string {
    if (this.phase === 'SYNCHRONIZATION') return leaderPhrases.notSynced(this.discovery.syncedServers);
    return this.epoch === null ? leaderPhrases.noEpoch : leaderPhrases.epochNotAcknowledged;
  }

  /** Whether so few zxids are left that a new epoch must begin. The counter must never overflow into the epoch. */
  isEpochSpent(): boolean {
    return counterMax - zxidCounter(this.lastProposed) < countersReserved;
  }

  private checkQuorum(): void {
    const { serverId, settings } = this.options;
    const alive = new Set([serverId]);
    for (const handler of this.handlers) {
      if (handler.phase === 'synced' && this.nowMs - handler.lastSeenMs <= settings.syncLimitMs)
        alive.add(handler.serverId);
    }
    if (this.isQuorum(alive)) return;
    this.finish(
      `only servers ${[...alive].sort((a, b) => a - b).join(', ')} are left, which is not a quorum`,
      leaderPhrases.quorumLost(alive),
    );
  }

  private finish(reason: string, phrase?: string): void {
    if (this.phase === 'ended') return;
    this.close(reason);
    this.options.host.ended(reason, phrase);
  }

  /** Ends the role on the host's request, and disconnects all learners. */
  close(reason: string): void {
    if (this.phase === 'ended') return;
    this.flush();
    this.phase = 'ended';
    this.closeAll(reason);
  }
}
