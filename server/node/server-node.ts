import { randomInt } from 'node:crypto';
import { openAdminServer } from '@/server/admin/admin-server';
import { answerFirstBytes } from '@/server/admin/four-letter-words';
import type { HttpListener } from '@/server/admin/http-listener';
import { openPrometheus } from '@/server/admin/prometheus-endpoint';
import type { EnsembleView } from '@/server/admin/role-view';
import type { ServerActions } from '@/server/admin/server-actions';
import type { ServerView } from '@/server/admin/server-view';
import { versionText } from '@/server/admin/version';
import type { ServerConfig } from '@/server/config/server-config';
import { ServerMetrics } from '@/server/metrics/registry';
import { ServerStats } from '@/server/metrics/server-stats';
import { ClientListener } from '@/server/net/client-listener';
import { Access } from '@/server/processors/access';
import { Audit } from '@/server/processors/audit';
import { Database } from '@/server/processors/database';
import { subjectName } from '@/server/processors/distinguished-names';
import { Pipeline } from '@/server/processors/pipeline';
import type { BurstLog } from '@/server/runtime/burst-log';
import { systemClock, type Clock } from '@/server/runtime/clock';
import { fileDescriptorLimit } from '@/server/runtime/file-descriptors';
import type { Log } from '@/server/runtime/log';
import { TurnScheduler } from '@/server/runtime/turn-scheduler';
import { LocalSessions } from '@/server/session/local-sessions';
import { SessionIds } from '@/server/session/session-ids';
import { SessionTracker } from '@/server/session/session-tracker';
import { ClientSasl } from '@/server/transport/client-sasl';
import { bindException } from '@/server/transport/connect-phrases';
import { LimitedLog } from '@/server/transport/limited-log';
import { znodesMax } from '@/server/tree/node-store';
import type { Replayable, Snapshotable } from '@/server/storage/contract';
import { Storage, type StorageEvents } from '@/server/storage/storage';
import { permissionBits } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import type { AuditLog } from './audit-log';
import { ContainerSweeper } from './container-sweeper';
import {
  exitAdminServer,
  exitConfiguration,
  exitSnapshot,
  exitUnexpected,
  RunFailure,
  ServerFailure,
  withCredentials,
} from './server-failure';
import { storageLogOf } from './storage-log';
import { openTlsGates, type TlsGates } from './tls-gates';
import { createView } from './node-view';
import { logMeterOf, meterOf, watchMeterOf } from './pipeline-meter';
import { withSessionLog } from './session-log';
import type { FailureInjector } from './failure-injector';

/**
 * The parts that standalone servers and ensemble members share. Only here is the core logic (tree, sessions,
 * processors) wired to I/O (disk, sockets, timers). Startup locks and recovers the data folder, builds the pipeline,
 * and opens the client port.
 */

const sessionlessSweepMs = 1_000;
/** File descriptors reserved for logs and snapshots. The server would have to stop if it could not open the next file. */
const reservedFds = 64;
/** A refusal is repeated this often for each host, so that a reader of the log sees that it continues. */
const refusalsEveryMs = 10_000;

export interface StartOptions {
  readonly log: Log;
  readonly clock?: Clock;
  readonly faults?: FailureInjector;
  /** Computes checksums while large snapshots are loaded. */
  readonly crcHelper?: StorageEvents['crcHelper'];
  /** Called once when the disk fails. Nothing more is acknowledged, and the process should exit. */
  readonly onFailure: (failure: ServerFailure) => void;
}

export interface NodeOptions extends StartOptions {
  /** Null if the audit log is off. The caller closes it. */
  readonly auditLog: AuditLog | null;
  readonly bursts: BurstLog;
  /** The purge before the start has not finished. */
  readonly isPurgeDue: boolean;
}

export interface RunningServer {
  readonly address: string;
  readonly port: number;
  readonly adminPort: number | null;
  /** The ports of the Prometheus endpoint: HTTP first, then HTTPS. */
  readonly prometheusPorts: readonly number[];
  readonly view: ServerView;
  readonly database: Database;
  /** Takes a snapshot now; resolves when it is on disk. */
  snapshot(): Promise<void>;
  /** Closes connections, not sessions; resolves when everything acknowledged is safely on disk. */
  close(): Promise<void>;
}

export abstract class ServerNode {
  protected readonly stats = new ServerStats();
  protected readonly metrics = new ServerMetrics();
  protected readonly database: Database;
  protected readonly storage: Storage;
  protected readonly pipeline: Pipeline;
  protected readonly listener: ClientListener;
  protected readonly clock: Clock;
  protected readonly log: Log;
  protected readonly view: ServerView;
  /** A rate-limited log for warnings that any remote client can cause. */
  protected readonly limited: LimitedLog;
  /** The log for listeners. Only its warnings are rate-limited, because remote clients can cause them. */
  protected readonly portLog: Log;
  private readonly refusals: LimitedLog;
  private readonly scheduler: TurnScheduler;
  private readonly tlsGates: TlsGates;
  protected failed = false;
  private admin: HttpListener | null = null;
  private readonly prometheus: HttpListener[] = [];
  private readonly timers: { expiry?: NodeJS.Timeout; sessionless?: NodeJS.Timeout } = {};
  private sweeper: ContainerSweeper | null = null;
  private isStopping = false;

  constructor(
    protected readonly config: ServerConfig,
    serverId: number,
    protected readonly options: NodeOptions,
  ) {
    const { log, clock = systemClock, auditLog } = options;
    this.log = log;
    this.limited = new LimitedLog(log);
    this.refusals = new LimitedLog(log, () => clock.monotonicMs(), refusalsEveryMs);
    this.portLog = { ...log, warn: (sentence, fields) => this.limited.warn(sentence, fields) };
    this.clock = clock;
    this.scheduler = new TurnScheduler(clock);
    const sessions = new SessionTracker(config.tickTimeMs, clock.monotonicMs());
    const monotonicMs = (): number => clock.monotonicMs();
    const hashSeed = randomInt(2 ** 32) | 0;
    const { digestEnabled, extendedTypes } = config;
    this.database = new Database(sessions, digestEnabled, monotonicMs, extendedTypes, hashSeed);
    const { dataWatches, childWatches } = this.database.tree;
    dataWatches.onFired = childWatches.onFired = watchMeterOf(this.metrics);
    this.database.onDigestMismatch = (zxid) => this.digestMismatch(zxid);
    // Load the credentials before the data folder is touched.
    const sasl = this.openSasl();
    this.tlsGates = this.openGates();
    this.storage = Storage.open(config, {
      ...this.storageEvents(),
      diskDelayMs: options.faults?.diskDelayMs,
      crcHelper: options.crcHelper,
      ...storageLogOf(config, options.bursts),
    });
    this.storage.log.onFailure = (error) => this.fail(error, exitUnexpected);
    const limitShares = (): number => this.limitShares();
    const settings = { ...config, znodesMax, limitShares, random: Math.random };
    // Local sessions avoid replication, so a standalone server ignores the setting, as Apache's does.
    const locals =
      config.localSessionsEnabled && config.ensemble !== null
        ? new LocalSessions(new SessionTracker(config.tickTimeMs, clock.monotonicMs()))
        : null;
    const sessionIds = new SessionIds(serverId, clock.wallMs());
    const counting = meterOf(this.stats, this.metrics, config.ensemble !== null, clock);
    const meter = withSessionLog(counting, options.bursts, this.refusals);
    const userOf = new Access(settings).userOf;
    const audit = auditLog === null ? null : new Audit(auditLog, userOf, auditLog.serverUser);
    this.pipeline = new Pipeline(this.database, sessionIds, settings, meter, locals, sasl, audit);
    this.view = this.makeView(clock.monotonicMs());
    this.listener = this.makeListener();
  }

  /** See `PipelineSettings.limitShares`. */
  protected limitShares(): number {
    return 1;
  }

  /** Returns null if client SASL is not configured. */
  private openSasl(): ClientSasl | null {
    const { clientSasl } = this.config;
    if (clientSasl === null) return null;
    return withCredentials(() => ClientSasl.open(clientSasl, (sentence) => this.limited.warn(sentence)));
  }

  private openGates(): TlsGates {
    return withCredentials(() =>
      openTlsGates(this.config, this.scheduler, this.portLog, () => this.handshakeFailed()),
    );
  }

  private handshakeFailed(): void {
    this.stats.authFailed.add();
    this.metrics.counters.unsuccessful_handshake.add();
  }

  private storageEvents(): StorageEvents {
    const { snapshottime } = this.metrics.summaries;
    return {
      warn: (sentence) => this.log.warn(sentence),
      onCommit: logMeterOf(this.metrics),
      onSlowCommit: () => this.stats.fsyncThresholdExceeded.add(),
      onSnapshot: ({ path, durationMs }) => {
        snapshottime.add(Math.round(durationMs));
        this.log.info('A snapshot was written.', { path, ms: Math.round(durationMs) });
      },
      onSnapshotFailure: (error) => this.fail(error, exitSnapshot),
    };
  }

  private digestMismatch(zxid: bigint): void {
    const { digest_mismatches_count: mismatches } = this.metrics.counters;
    if (mismatches.value === 0) {
      const phrase = `First digest mismatch on txn: ${formatZxid(zxid)}. Digests are not matching.`;
      this.log.error(`${phrase} The tree does not match the digest of this transaction.`, {
        zxid: formatZxid(zxid),
      });
    }
    mismatches.add();
  }

  protected fail(error: Error, exitCode = exitUnexpected): void {
    if (this.failed) return;
    this.failed = true;
    this.pipeline.stop();
    this.storage.abandon();
    this.options.onFailure(new RunFailure(error.message, exitCode, { cause: error }));
  }

  async start(): Promise<RunningServer> {
    try {
      await this.startPrometheus();
      await this.startAdmin();
      await this.startServing();
    } catch (error) {
      this.closeEndpoints();
      await this.storage.close();
      throw error;
    }
    const { address, port } = this.listener.address;
    this.log.info(`Serving clients at ${address}:${port}.`, { version: versionText });
    const { securePort } = this.listener;
    if (securePort >= 0 && securePort !== port)
      this.log.info(`Serving clients over TLS at port ${securePort}.`);
    this.startTimers();
    return {
      address,
      port,
      adminPort: this.admin?.port ?? null,
      prometheusPorts: this.prometheus.map(({ port }) => port),
      view: this.view,
      database: this.database,
      snapshot: () => this.storage.beginSnapshot(),
      close: () => this.close(),
    };
  }

  private closeEndpoints(): void {
    this.tlsGates.close();
    this.admin?.close();
    for (const listener of this.prometheus) listener.close();
  }

  /** As in Apache, the server does not start if the configured metrics provider fails. */
  private async startPrometheus(): Promise<void> {
    for (const [index, { address, tls }] of this.config.prometheus.entries())
      try {
        const gate = this.tlsGates.prometheus[index]!;
        this.prometheus.push(await openPrometheus(address, this.view, this.portLog, gate));
      } catch (error) {
        const { host, port } = address;
        const key = `metricsProvider.${tls === null ? 'httpPort' : 'httpsPort'}`;
        const sentence = `The Prometheus endpoint cannot listen at ${host}:${port} (${key}): ${(error as Error).message}.`;
        throw new ServerFailure(sentence, exitUnexpected, { cause: error });
      }
  }

  /** The AdminServer starts before the server serves requests. An ensemble member keeps running if it fails. */
  private async startAdmin(): Promise<void> {
    const { adminServer, ensemble } = this.config;
    if (adminServer === null) return;
    try {
      this.admin = await openAdminServer(
        adminServer,
        this.view,
        this.actions(),
        this.portLog,
        this.tlsGates.admin,
      );
    } catch (error) {
      const { host, port } = adminServer.address;
      const sentence = `The AdminServer cannot listen at ${host}:${port} (admin.serverPort): ${(error as Error).message}.`;
      if (ensemble === null) throw new ServerFailure(sentence, exitAdminServer, { cause: error });
      const phrase = `Problem starting AdminServer: ${bindException(error) ?? 'IOException'}.`;
      this.log.warn(`${phrase} ${sentence} This member runs without it.`);
    }
  }

  /** Replaces the data with a snapshot. Null if this kind of server cannot. */
  protected readonly restore: ServerActions['restore'] = null;

  private actions(): ServerActions {
    const { database, listener, pipeline, storage } = this;
    return {
      authenticate: (scheme, auth, { remoteAddress, certificate }) => {
        const subject = certificate === null ? null : subjectName(certificate);
        const bytes = auth === null ? null : Buffer.from(auth);
        return pipeline.access.authenticate(scheme, bytes, remoteAddress, subject);
      },
      ownsRoot(ids) {
        const acl = database.tree.acl(database.tree.nodes.find('/'));
        return permissionBits.every(([, one]) => pipeline.access.allows(acl, one, ids));
      },
      async snapshot() {
        await storage.beginSnapshot();
        return storage.newestSnapshot!;
      },
      restore: this.restore,
      shedConnections: (share) => listener.shed(share),
    };
  }

  /** Recovers the data, assumes the server's role, and listens for clients. */
  protected abstract startServing(): Promise<void>;

  protected ensembleView(): EnsembleView | null {
    return null;
  }

  private makeView(startedMs: number): ServerView {
    return createView({
      config: this.config,
      stats: this.stats,
      metrics: this.metrics,
      database: this.database,
      pipeline: this.pipeline,
      clock: this.clock,
      startedMs,
      listener: () => this.listener,
      lastSnapshot: () => this.storage.newestSnapshot,
      folderSizes: this.storage.sizes,
      ensemble: () => this.ensembleView(),
      handshakes: () => this.tlsGates.waiting(),
      isServing: () => this.pipeline.isServing && !this.isStopping,
    });
  }

  /** Recovers into `state`, which is the database or a wrapper around it. */
  protected async recover(state: Snapshotable & Replayable = this.database): Promise<bigint> {
    const { database, metrics, log } = this;
    const recovered = await this.storage.recover(state);
    this.rejectDisabledTtls();
    if (this.options.isPurgeDue) void this.storage.purger.run();
    void this.storage.sizes.refresh();
    database.recovered();
    if (recovered.snapshotZxid !== null) {
      metrics.summaries.startup_txns_loaded.add(recovered.txnCount);
      metrics.summaries.startup_txns_load_time.add(Math.round(recovered.txnMs));
    }
    this.warnOfUnknownAcls();
    metrics.summaries.startup_snap_load_time.add(Math.round(recovered.snapshotMs));
    metrics.summaries.dbinittime.add(Math.round(recovered.snapshotMs + recovered.txnMs));
    log.info('The data folder is loaded.', {
      zxid: formatZxid(recovered.zxid),
      znodes: database.tree.nodes.size - 1,
      sessions: database.sessions.size,
      replayed: recovered.txnCount,
      ms: Math.round(recovered.snapshotMs + recovered.txnMs),
    });
    return recovered.zxid;
  }

  /** This happens if the end of the log is missing. A leader may still have it. */
  private warnOfUnknownAcls(): void {
    const count = this.database.tree.acls.unknownCount;
    if (count === 0) return;
    this.log.warn(
      `Neither snapshot nor logs hold the ACL of ${count} znodes. Only the super user can use them until their ACL is set, or comes from a leader.`,
    );
  }

  /** Apache's server silently deletes these at startup, as ephemeral znodes of an expired session. */
  private rejectDisabledTtls(): void {
    const paths = [...this.database.disabledTtls()];
    if (paths.length === 0) return;
    throw new ServerFailure(
      `The data folder holds ${paths.length} TTL znodes (${paths[0]} is one), and extendedTypesEnabled is not true: set extendedTypesEnabled=true here and on every other server.`,
      exitConfiguration,
    );
  }

  private makeListener(): ClientListener {
    return new ClientListener({
      settings: this.config,
      descriptorsMax: Math.max((fileDescriptorLimit() ?? Infinity) - reservedFds, 1),
      pipeline: this.pipeline,
      gates: this.tlsGates.clients,
      fourLetterWords: {
        answer: (first, rest, port) => answerFirstBytes(this.view, first, rest, port, this.limited),
      },
      stats: this.stats,
      metrics: this.metrics,
      clock: this.clock,
      scheduler: this.scheduler,
      log: this.portLog,
      refusals: this.refusals,
    });
  }

  private startTimers(): void {
    const { listener, pipeline, config } = this;
    this.scheduleExpiry();
    const sweepMs = Math.min(sessionlessSweepMs, config.sessionlessTimeoutMs);
    this.timers.sessionless = setInterval(() => listener.handle(() => listener.dropSessionless()), sweepMs);
    this.sweeper = new ContainerSweeper(
      config,
      pipeline,
      () => this.clock.wallMs(),
      (event) => listener.handle(() => event(listener.nowMs)),
    );
  }

  /** Sessions are due at multiples of the tick. An interval would drift, and expire them up to a tick late. */
  private scheduleExpiry(): void {
    const { listener, clock, config } = this;
    const waitMs = Math.ceil(config.tickTimeMs - (clock.monotonicMs() % config.tickTimeMs));
    this.timers.expiry = setTimeout(() => {
      // Read the sockets first: after a stall, pings that arrived in time must count before sessions expire.
      setImmediate(() => listener.tick());
      this.scheduleExpiry();
    }, waitMs);
  }

  protected async close(): Promise<void> {
    this.isStopping = true;
    // Queued requests and expiries must not reach a log that is closing.
    this.pipeline.stop();
    for (const timer of Object.values(this.timers)) clearInterval(timer);
    this.sweeper?.stop();
    this.closeEndpoints();
    await this.listener.close();
    await this.storage.close();
  }
}
