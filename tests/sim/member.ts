import { Database } from '@/server/processors/database';
import { Pipeline } from '@/server/processors/pipeline';
import type { ServerId } from '@/server/quorum/contract';
import type { PeerPorts } from '@/server/peer/ports';
import { QuorumPeer } from '@/server/peer/quorum-peer';
import { LocalSessions } from '@/server/session/local-sessions';
import { SessionIds } from '@/server/session/session-ids';
import { SessionTracker } from '@/server/session/session-tracker';
import type { ZabStorage } from '@/server/zab/contract';
import type { History } from '@/server/zab/history';
import { noThrottle, silentMeter } from '../support/pipeline-parts';
import type { Checker } from './checker';
import type { SimClient } from './client';
import { isPlanted } from './disk';
import type { Faults } from './faults';
import { SimElection, SimQuorum, type SimNetwork } from './network';
import { Platter, SimConfigStore } from './platter';
import { SimStorage } from './storage';
import type { Timer, World } from './world';

/**
 * One member: the real QuorumPeer, pipeline, tree, sessions and storage on a virtual disk, network and clock. A "life"
 * is one process. It ends with a crash, and the next one starts from the data that survived on disk.
 */

const tickTimeMs = 200;
const initLimitTicks = 10;
const syncLimitTicks = 5;

/** Settings that are the same on all members. */
export interface EnsembleSettings {
  readonly reconfigEnabled: boolean;
  readonly standaloneEnabled: boolean;
  readonly safeResizeEnabled?: boolean;
  readonly readOnlyModeEnabled: boolean;
  /** A closeSession transaction lists the session's ephemerals. */
  readonly closeSessionTxnEnabled: boolean;
}

const pipelineSettings = {
  minSessionTimeoutMs: tickTimeMs * 2,
  maxSessionTimeoutMs: tickTimeMs * 20,
  globalOutstandingLimit: 1_000,
  limitShares: () => 1,
  throttle: noThrottle,
  random: () => 0.5,
  digestEnabled: true,
  skipAcl: true,
  enforceQuota: false,
  localSessionsUpgradingEnabled: true,
  digestAlgorithm: 'sha1',
  superDigest: null,
  auth: {
    schemes: new Set(['ip', 'digest']),
    enforcedSchemes: null,
    x509SuperUser: null,
    saslSuperUsers: new Set<string>(),
    saslAnyUser: null,
    allowSaslFailedClients: false,
  },
  znodesMax: 100_000,
};

export class SimMember {
  readonly platter: Platter;
  readonly election: SimElection;
  readonly quorum: SimQuorum;
  readonly clients = new Set<SimClient>();
  /** The process generation. Events that belong to an earlier process are ignored. */
  life = 0;
  isUp = false;
  isPaused = false;
  peer: QuorumPeer | null = null;
  pipeline: Pipeline | null = null;
  database: Database | null = null;
  storage: SimStorage | null = null;
  nowMs = 0;
  /** Called when the process crashed during a disk operation. */
  onDiskFault: () => void = () => {};
  /** Called before the member looks for a leader. */
  onRecovered: (storage: ZabStorage) => void = () => {};
  private wallOffsetMs = 0;
  /** The speed of this member's clock relative to the simulation's. */
  private readonly rate: number;
  private readonly waiting: (() => void)[] = [];
  private readonly timers = new Set<Timer>();
  private depth = 0;

  constructor(
    readonly serverId: ServerId,
    private readonly world: World,
    network: SimNetwork,
    private readonly ensemble: EnsembleSettings,
    private readonly faults: Faults,
    private readonly checker: Checker,
    /** The port where observers connect to observer masters; 0 if they follow the leader. */
    private readonly observerMasterPort: number,
  ) {
    this.platter = new Platter(world.random);
    this.election = new SimElection(network, this);
    this.quorum = new SimQuorum(network, this);
    this.rate = 0.98 + world.random.next() * 0.04;
  }

  get name(): string {
    return `server.${this.serverId}`;
  }

  private monotonicMs(): number {
    return this.world.nowMs * this.rate;
  }

  jumpClock(ms: number): void {
    this.wallOffsetMs += ms;
  }

  /** Runs one event in this process, then flushes its output. A paused process runs the event when it resumes. */
  handle(event: () => void): void {
    if (!this.isUp) return;
    if (this.isPaused) return void this.waiting.push(event);
    const { life } = this;
    this.nowMs = this.monotonicMs();
    this.depth += 1;
    try {
      this.storage?.disk.requireAlive();
      event();
      if (this.depth === 1 && this.life === life) this.settle();
    } catch (error) {
      if (!isPlanted(error)) throw error;
      this.crash(`at its disk (${(error as Error).message})`);
      this.onDiskFault();
    } finally {
      this.depth -= 1;
    }
  }

  yieldTo(resume: (nowMs: number) => void): boolean {
    if (!this.world.interrupts()) return false;
    this.after(this.world.random.int(0, 10), () => resume(this.nowMs));
    return true;
  }

  private settle(): void {
    this.pipeline?.continueExpiry(this.nowMs);
    this.peer?.flush();
    for (const client of this.clients) client.flush();
  }

  pause(ms: number): void {
    if (!this.isUp || this.isPaused) return;
    this.world.log(() => `${this.name} stands still for ${ms} ms`);
    this.isPaused = true;
    const { life } = this;
    this.world.after(ms, () => this.life === life && this.goOn());
  }

  goOn(): void {
    this.isPaused = false;
    while (this.waiting.length > 0 && !this.isPaused) this.handle(this.waiting.shift()!);
  }

  crash(how: string): void {
    if (!this.isUp) return;
    this.world.log(() => `${this.name} crashes ${how}, last on disk ${this.platter.last.toString(16)}`);
    this.isUp = false;
    this.isPaused = false;
    this.life += 1;
    this.waiting.length = 0;
    this.storage!.die();
    for (const timer of this.timers) timer.cancel();
    this.timers.clear();
    this.quorum.die();
    this.election.died();
    for (const pipe of [...this.world.network.links])
      for (const end of pipe.ends) if (end.isOf(this)) end.died();
    for (const client of [...this.clients]) client.lostConnection();
    this.clients.clear();
    this.peer = this.pipeline = this.database = this.storage = null;
  }

  /** A removed server starts as if it had kept running. A real one first needs its operator to add its own server line. */
  start(): void {
    if (this.isUp || this.platter.config === null) return;
    this.isUp = true;
    this.life += 1;
    this.world.log(() => `${this.name} starts`);
    this.handle(() => this.boot());
  }

  private boot(): void {
    const { world, faults, serverId } = this;
    const nowMs = this.monotonicMs();
    const sessions = new SessionTracker(tickTimeMs, nowMs);
    const database = new Database(sessions, true, () => this.monotonicMs());
    this.database = database;
    database.onDigestMismatch = (zxid) =>
      world.fail(`${this.name} has another digest at ${zxid.toString(16)}`);
    const ids = new SessionIds(serverId, Math.floor(world.nowMs) + this.life * 1_000);
    const locals = world.seed % 4 === 0 ? new LocalSessions(new SessionTracker(tickTimeMs, nowMs)) : null;
    const { reconfigEnabled, closeSessionTxnEnabled } = this.ensemble;
    const pipeline = new Pipeline(
      database,
      ids,
      { ...pipelineSettings, reconfigEnabled, closeSessionTxnEnabled },
      silentMeter,
      locals,
    );
    this.pipeline = pipeline;
    const storage = new SimStorage(world, this, database, faults, this.checker);
    this.storage = storage;
    storage.recover((history) => this.join(storage.forPeer(), history, database, pipeline));
  }

  private join(
    storage: PeerPorts['storage'],
    history: History,
    database: Database,
    pipeline: Pipeline,
  ): void {
    const { world } = this;
    this.checker.watch(this, database);
    this.onRecovered(storage);
    const log = {
      info: (message: string) => {
        world.log(() => `${this.name} ${message}`);
        this.checker.said(this, message);
      },
      warn: (message: string) => world.log(() => `${this.name} ${message}`),
    };
    this.peer = new QuorumPeer({
      settings: this.settings(),
      ...this.platter.readConfigs(),
      ports: {
        clock: {
          monotonicMs: () => this.monotonicMs(),
          wallMs: () => Math.floor(world.nowMs + this.wallOffsetMs) + 1e9,
        },
        random: () => world.random.next(),
        timers: { after: (ms, event) => this.after(ms, () => event(this.nowMs)) },
        yieldTo: (resume) => this.yieldTo(resume),
        election: this.election,
        quorum: this.quorum,
        storage,
        voters: this.ensemble.safeResizeEnabled ? this.storage!.voters : null,
        configs: new SimConfigStore(this.platter, this.storage!, (config) =>
          this.checker.configured(this, config),
        ),
      },
      history,
      database,
      pipeline,
      serveClientsAt: () => {},
      fail: (error) => {
        throw error;
      },
      dropClients: () => {
        for (const client of [...this.clients]) client.drop();
      },
      log,
      limitedLog: log,
      burstLog: {
        info: (_kind, sentence) => log.info(sentence),
        warn: (_kind, sentence) => log.warn(sentence),
      },
    });
    this.peer.start(this.nowMs);
    this.tickSessions();
  }

  private settings() {
    const { faults } = this;
    const prefersSnapshots = this.world.random.chance(0.05) && !faults.hasRoomyLogs;
    return {
      serverId: this.serverId,
      zab: {
        tickTimeMs,
        initLimitMs: tickTimeMs * initLimitTicks,
        syncLimitMs: tickTimeMs * syncLimitTicks,
        packetBytesMax: 1 << 21,
        reconfigEnabled: this.ensemble.reconfigEnabled,
        snapshotSizeFactor: 0.33,
        get alwaysSnapshot() {
          return prefersSnapshots || faults.forcesSnapshots;
        },
        maxConcurrentSnapSyncs: 1,
        maxConcurrentDiffSyncs: 1,
      },
      election: { minNotificationIntervalMs: 200, maxNotificationIntervalMs: 2_000 },
      connectLimitMs: tickTimeMs * initLimitTicks,
      observerReconnectDelayMs: 100,
      standaloneEnabled: this.ensemble.standaloneEnabled,
      readOnlyModeEnabled: this.ensemble.readOnlyModeEnabled,
      observerElectionDelayMs: 100,
      observerMasterPort: this.observerMasterPort,
      observerMasterSizeLimitBytes: 32 << 20,
      leaderServes: true,
      multiAddressEnabled: false,
    };
  }

  private after(ms: number, event: () => void): Timer {
    const { life } = this;
    let isCancelled = false;
    const timer = this.world.after(ms / this.rate, () => {
      this.timers.delete(timer);
      // A paused process may cancel the timer when it resumes.
      if (this.life === life) this.handle(() => !isCancelled && event());
    });
    this.timers.add(timer);
    return {
      cancel: () => {
        isCancelled = true;
        timer.cancel();
        this.timers.delete(timer);
      },
    };
  }

  private tickSessions(): void {
    this.after(tickTimeMs, () => {
      this.pipeline?.tick(this.nowMs);
      this.tickSessions();
    });
  }
}
