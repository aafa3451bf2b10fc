import { setImmediate as nextTurn } from 'node:timers/promises';
import { zxidNone } from '@/lib/protocol/zxid';
import { ElectionConnections } from '@/server/election/connections';
import type { Notification } from '@/server/election/notification';
import { DynamicConfigStore } from '@/server/config/dynamic-config';
import type { EnsembleView, LeaderView, MasterView, ObserverView } from '@/server/admin/role-view';
import type { EnsembleConfig, ServerConfig } from '@/server/config/server-config';
import type { PeerSettings } from '@/server/peer/options';
import { PeerStorage } from '@/server/peer/peer-storage';
import { QuorumPeer } from '@/server/peer/quorum-peer';
import { SocketNetwork } from '@/server/peer/socket-network';
import type { QuorumConfig, ServerId } from '@/server/quorum/contract';
import type { Replayable, Snapshotable } from '@/server/storage/contract';
import { SocketTransport } from '@/server/transport/socket-transport';
import type { PeerTransport } from '@/server/transport/transport';
import { observersAmong, resetObservers } from '@/server/zab/census';
import { History } from '@/server/zab/history';
import type { Leader } from '@/server/zab/leader';
import type { LearnerHandler } from '@/server/zab/learner-handler';
import type { ObserverMaster } from '@/server/zab/observer-master';
import { judgeFirstStart } from './first-start';
import { zabMeterOf } from './pipeline-meter';
import { exitConfiguration, withCredentials } from './server-failure';
import { ServerNode, type NodeOptions } from './server-node';

/** An ensemble member: the common server parts, plus a QuorumPeer and its election and quorum ports. */
export class EnsembleNode extends ServerNode {
  private readonly sockets: SocketTransport;
  private readonly transport: PeerTransport;
  private readonly connections: ElectionConnections;
  private peer: QuorumPeer | null = null;
  /** Set while db.initializeWhenAllEmpty may still apply to this member. */
  private firstStart: { readonly history: History; logged: string } | null = null;
  /** The last election message of each voter, kept only for the first start. */
  private heard: Map<ServerId, Notification> | null = null;
  private isClosing = false;

  constructor(
    config: ServerConfig,
    private readonly ensemble: EnsembleConfig,
    options: NodeOptions,
  ) {
    super(config, ensemble.serverId, options);
    this.sockets = this.makeTransport();
    this.transport = options.faults?.wrap(this.sockets) ?? this.sockets;
    this.connections = new ElectionConnections(
      {
        serverId: ensemble.serverId,
        cnxTimeoutMs: ensemble.cnxTimeoutMs,
        headerTimeoutMs: ensemble.syncLimitMs,
        isMultiAddress: ensemble.multiAddress.enabled,
        electionPortBindRetry: ensemble.electionPortBindRetry,
      },
      this.transport,
      {
        received: (from, notification) => this.handle((nowMs) => this.notified(from, notification, nowMs)),
        warn: (sentence) => this.limited.warn(sentence),
        unreachable: (sentence) => options.bursts.warn('Cannot open channel', sentence),
      },
    );
  }

  private makeTransport(): SocketTransport {
    const { tcpKeepAlive: keepAlive, tls, sasl, syncLimitMs: authTimeoutMs, multiAddress } = this.ensemble;
    const { reachabilityCheckEnabled, reachabilityCheckTimeoutMs } = multiAddress;
    const settings = {
      keepAlive,
      tls,
      sasl,
      authTimeoutMs,
      isMemberHost: (host: string) => this.hasMemberAt(host),
      listensOnAllIps: this.ensemble.quorumListenOnAllIPs,
      waitMaxMs: reachabilityCheckEnabled ? reachabilityCheckTimeoutMs : null,
    };
    try {
      return withCredentials(() => new SocketTransport(settings, this.portLog));
    } catch (error) {
      this.storage.abandon();
      throw error;
    }
  }

  /** Checks the current and the proposed configuration. */
  private hasMemberAt(host: string): boolean {
    const { config, lastSeen } = this.peer ?? { config: this.ensemble.initial, lastSeen: this.ensemble.next };
    const servers = [...config.servers.values(), ...(lastSeen?.servers.values() ?? [])];
    const name = host.toLowerCase();
    return servers.some(({ addresses }) => addresses.some((one) => one.host.toLowerCase() === name));
  }

  /** Runs one event. Output to peers and clients is sent when it finishes. */
  private handle(event: (nowMs: number) => void): void {
    if (this.failed) return;
    const { listener } = this;
    listener.handle(() => event(listener.nowMs));
  }

  protected override async startServing(): Promise<void> {
    const { listener, storage, ensemble } = this;
    const history = await this.recoverHistory();
    const peer = await this.newPeer(history, ensemble.initial, ensemble.next);
    const isEmpty = history.lastLogged === zxidNone && storage.newestSnapshot === null;
    if (isEmpty && this.config.dbInitializeWhenAllEmpty) {
      this.firstStart = { history, logged: '' };
      this.heard = new Map();
    }
    await listener.listen();
    this.listenForElections(peer);
    this.handle((nowMs) => {
      peer.start(nowMs);
      this.checkFirstStart();
    });
    // A taken election port is then logged before the line that `zkServer start` waits for.
    await nextTurn();
  }

  private notified(from: ServerId, notification: Notification, nowMs: number): void {
    this.peer?.notified(from, notification, nowMs);
    if (this.peer?.config.voters.has(from)) this.heard?.set(from, notification);
    this.checkFirstStart();
  }

  private checkFirstStart(): void {
    const { firstStart, heard, peer } = this;
    if (firstStart === null || heard === null || peer?.state !== 'LOOKING') return;
    // A leader has sent the data.
    if (firstStart.history.lastLogged !== zxidNone) return void (this.firstStart = this.heard = null);
    const verdict = judgeFirstStart(peer.serverId, peer.config, heard);
    if (verdict === null || verdict.sentence === firstStart.logged) return;
    firstStart.logged = verdict.sentence;
    if (!verdict.mayInitialize) return this.log.warn(verdict.sentence);
    this.log.info(`${verdict.sentence} This member begins with an empty tree.`);
    this.firstStart = null;
    this.initialize(peer, heard).catch((error: unknown) => this.fail(error as Error));
  }

  /** Has the effect of a restart with the file `initialize`. */
  private async initialize(before: QuorumPeer, heard: ReadonlyMap<ServerId, Notification>): Promise<void> {
    const { database, storage, ensemble } = this;
    before.stop();
    database.beginRestore().finish(0n);
    await storage.installSnapshot();
    if (this.isClosing) return;
    database.recovered();
    const history = new History(storage.log, 0n, ensemble.commitLogCount);
    const peer = await this.newPeer(history, before.config, before.lastSeen);
    if (this.isClosing) return;
    this.heard = null;
    this.handle((nowMs) => {
      peer.start(nowMs);
      // A member that has waited for long repeats its vote only once a minute.
      for (const [from, notification] of heard) peer.notified(from, notification, nowMs);
    });
  }

  private async newPeer(
    history: History,
    config: QuorumConfig,
    lastSeen: QuorumConfig | null,
  ): Promise<QuorumPeer> {
    const { database, listener, pipeline, storage, ensemble, log } = this;
    const epochs = await storage.epochs();
    const voters = ensemble.safeResizeEnabled ? await storage.voters() : null;
    const peer = new QuorumPeer({
      settings: this.settings(),
      config,
      lastSeen,
      ports: {
        clock: this.clock,
        random: Math.random,
        timers: this.timersPort(),
        yieldTo: (resume) => listener.yieldTo(resume),
        election: this.connections,
        quorum: new SocketNetwork({
          transport: this.transport,
          helloTimeoutMs: ensemble.syncLimitMs,
          retryDelayMs: ensemble.leaderConnectDelayDuringRetryMs,
          handle: (event) => this.handle(event),
          yieldTo: (resume) => listener.yieldTo(resume),
          failed: (error) => this.fail(error),
          warn: (sentence) => this.limited.warn(sentence),
        }),
        storage: new PeerStorage(
          storage,
          epochs,
          (event) => this.handle(event),
          (error) => this.fail(error),
        ),
        configs: new DynamicConfigStore(
          this.config.file,
          ensemble.serverId,
          lastSeen,
          storage.saves,
          (sentence) => log.error(sentence),
        ),
        voters,
      },
      history,
      database,
      pipeline,
      dropClients: () => listener.dropClients(),
      serveClientsAt: (plain, secure) => listener.moveTo(plain, secure),
      fail: (error) => this.fail(error, exitConfiguration),
      log,
      limitedLog: this.limited,
      burstLog: this.options.bursts,
      meter: zabMeterOf(this.metrics),
    });
    this.peer = peer;
    listener.flushPeers = () => peer.flush();
    storage.log.onSynced = (count) => this.handle((nowMs) => peer.logSynced(count, nowMs));
    return peer;
  }

  /** Recovers the database, and keeps the last replayed transactions in memory for learners. */
  private async recoverHistory(): Promise<History> {
    const { database, storage, ensemble } = this;
    let history: History | null = null;
    let recent: { zxid: bigint; payload: Buffer }[] = [];
    const state: Snapshotable & Replayable = {
      beginSnapshot: () => database.beginSnapshot(),
      beginRestore: () => {
        recent = [];
        return database.beginRestore();
      },
      drift: () => database.drift(),
      replay: (payload) => {
        database.replay(payload);
        const txn = { zxid: database.lastApplied, payload: Buffer.from(payload) };
        if (history !== null) return history.remember(txn);
        recent.push(txn);
        if (recent.length > ensemble.commitLogCount * 2) recent.splice(0, ensemble.commitLogCount);
      },
    };
    const recovered = await this.recover(state);
    history = new History(storage.log, recovered, ensemble.commitLogCount);
    for (const txn of recent) history.remember(txn);
    return history;
  }

  /** As in Apache, each voter gets the limit divided by (voters − 1), and an observer gets all of it. */
  protected override limitShares(): number {
    const { peer } = this;
    const isVoter = peer !== null && (peer.state === 'LEADING' || peer.state === 'FOLLOWING');
    return isVoter ? Math.max(peer.config.voters.size - 1, 1) : 1;
  }

  protected override ensembleView(): EnsembleView | null {
    const { peer } = this;
    if (peer === null) return null;
    const mode = this.pipeline.isReadOnly ? 'read-only' : modes[peer.state];
    const { leader } = peer;
    const observerMaster = peer.learner?.observerMaster ?? null;
    return {
      serverId: peer.serverId,
      mode,
      peerState: `${peer.state.toLowerCase()} - ${peer.phase}`,
      phase: peer.phase,
      leaderId: peer.leaderId,
      refusal: peer.electorate?.refusal ?? null,
      config: peer.config,
      masterId: peer.masterId,
      observerMaster: observerMaster === null ? null : this.masterView(observerMaster),
      leader: leader === null ? null : this.leaderView(leader, peer.stateSinceMs),
    };
  }

  private leaderView(leader: Leader, sinceMs: number): LeaderView {
    return { ...leader.stats(), ...this.masterView(leader), uptimeMs: this.clock.monotonicMs() - sinceMs };
  }

  private masterView({ handlers, lastCommitted }: Leader | ObserverMaster): MasterView {
    const { clock } = this;
    return {
      syncedObservers: observersAmong(handlers).length,
      *observers() {
        const wallMs = clock.wallMs() - clock.monotonicMs();
        for (const observer of observersAmong(handlers)) yield observerView(observer, wallMs, lastCommitted);
      },
      resetObservers: () => resetObservers(handlers),
    };
  }

  private settings(): PeerSettings {
    const { config, ensemble } = this;
    return {
      serverId: ensemble.serverId,
      zab: {
        tickTimeMs: config.tickTimeMs,
        initLimitMs: ensemble.initLimitMs,
        syncLimitMs: ensemble.syncLimitMs,
        packetBytesMax: config.juteMaxBufferBytes + packetRoomBytes,
        reconfigEnabled: config.reconfigEnabled,
        snapshotSizeFactor: ensemble.snapshotSizeFactor,
        alwaysSnapshot: ensemble.forceSnapshotSync,
        maxConcurrentSnapSyncs: ensemble.maxConcurrentSnapSyncs,
        maxConcurrentDiffSyncs: ensemble.maxConcurrentDiffSyncs,
      },
      election: {
        minNotificationIntervalMs: ensemble.minNotificationIntervalMs,
        maxNotificationIntervalMs: ensemble.maxNotificationIntervalMs,
      },
      connectLimitMs: ensemble.connectToLearnerMasterLimitMs,
      observerReconnectDelayMs: ensemble.observerReconnectDelayMs,
      observerElectionDelayMs: ensemble.observerElectionDelayMs,
      observerMasterPort: ensemble.observerMasterPort,
      observerMasterSizeLimitBytes: ensemble.observerMasterSizeLimitBytes,
      leaderServes: ensemble.leaderServes,
      standaloneEnabled: ensemble.standaloneEnabled,
      readOnlyModeEnabled: config.readOnlyModeEnabled,
      multiAddressEnabled: ensemble.multiAddress.enabled,
    };
  }

  private timersPort() {
    return {
      after: (ms: number, event: (nowMs: number) => void) => {
        const timer = setTimeout(() => this.handle(event), ms);
        return { cancel: () => clearTimeout(timer) };
      },
    };
  }

  private listenForElections(peer: QuorumPeer): void {
    const addresses = (peer.self?.addresses ?? []).map(({ host, electionPort: port }) => ({ host, port }));
    this.connections.listen(addresses, (error) => this.fail(error, exitElectionPort));
  }

  protected override async close(): Promise<void> {
    this.isClosing = true;
    this.peer?.stop();
    this.connections.close();
    this.sockets.close();
    await super.close();
  }
}

/** `wallMs` is the offset from the monotonic clock to the wall clock. */
function observerView(observer: LearnerHandler, wallMs: number, lastZxid: bigint): ObserverView {
  const { link, serverId, queuedPackets, queuedBytes, packetsReceived, packetsSent, requests } = observer;
  const establishedMs = Math.round(wallMs + observer.connectedMs);
  const counts = { queuedPackets, queuedBytes, packetsReceived, packetsSent, requests };
  return { remote: link.remote, serverId, establishedMs, ...counts, lastZxid };
}

/** The modes that `srvr` reports. A LOOKING member answers `srvr` only in read-only mode. */
const modes = {
  LEADING: 'leader',
  FOLLOWING: 'follower',
  OBSERVING: 'observer',
  LOOKING: 'follower',
} as const;

/** Apache's exit code if the election port cannot be bound. */
const exitElectionPort = 14;
/** Headroom for what the server adds to a client's request in a proposal: header, digest and sequence suffix. */
const packetRoomBytes = 1 << 20;
