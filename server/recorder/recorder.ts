import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { epochOf, formatZxid, zxidCounter, zxidNone } from '@/lib/protocol/zxid';
import type { RecorderBudget } from '@/lib/data/history/budget';
import { openBudget } from '@/lib/data/history/budget-file';
import type { HistoryWriter } from '@/lib/data/history/writer';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { PeerStorage } from '@/server/peer/peer-storage';
import { SocketNetwork } from '@/server/peer/socket-network';
import type { Database } from '@/server/processors/database';
import type { HostPort } from '@/server/quorum/contract';
import { Storage } from '@/server/storage/storage';
import { SocketTransport } from '@/server/transport/socket-transport';
import { startingAfter } from '@/server/transport/transport';
import { History } from '@/server/zab/history';
import { FollowedLeader, noEpochs } from './followed-leader';
import { upToDateLagMsMax } from './lag';
import { TxnApplier } from './txn-applier';
import { OldTree } from './old-tree';
import { relayed } from './relayed';
import { ReplacedTree } from './replaced-tree';
import { undoRetirement } from './span-folders';
import { SpanKeeper } from './span-keeper';
import type {
  RecorderPhase,
  RecorderSettings,
  RecorderStatus,
  WritesMessage,
} from '@/lib/data/history/recorder-messages';
import { storageSettings, tickMs, tlsSettings, zabSettings } from './fixed-settings';

/**
 * Follows a leader as an observer that is not in the configuration, and writes every znode change to the history. Its
 * own log and snapshots let it resume after a restart, when the leader sends only what is missing.
 */

/** The limit on received but unapplied data. Above it, the recorder disconnects from the leader. */
const queuedBytesMax = 64 << 20;
const writeEveryMs = 200;
/** Users' watches wait for each change, so it is written soon, though not sooner than this after the last one. */
const promptGapMs = 80;
const promptMs = 5;
const maintainEveryMs = 10_000;
const retryMsMin = 500;
const retryMsMax = 30_000;
/** The retries (15 s in all) after the recorder disconnects because the leader has not applied what it sent. */
const deferralsMax = 5;
/** How long a reader of the tree waits for transactions that are on their way. */
const reachesWithinMs = 900;

export interface RecorderParts {
  readonly settings: RecorderSettings;
  readonly database: Database;
  readonly writer: HistoryWriter;
  readonly storage: Storage;
  readonly warn: (sentence: string) => void;
  /** The console's clock. */
  readonly nowMs: () => number;
  /** See `ClockHistory`. Without it, the clock is trusted. */
  readonly settledMs?: () => number;
  /** The clock for measuring lag. Defaults to `performance.now`. */
  readonly monotonicMs?: () => number;
  readonly failed: (error: Error) => void;
  /** Called when the history has new changes. */
  readonly written?: () => void;
}

export class Recorder {
  readonly applier: TxnApplier;
  private readonly spans: SpanKeeper;
  private history!: History;
  private leader: readonly HostPort[] = [];
  /** The same addresses, in the order of the next attempt. */
  private order: readonly HostPort[] = [];
  private readonly budget: RecorderBudget;
  private following: FollowedLeader | null = null;
  private phase: RecorderPhase = 'waiting';
  private deferralsLeft = 0;
  private reason: string | null = null;
  private retryMs = retryMsMin;
  private retry: NodeJS.Timeout | undefined;
  private isStopping = false;
  private prompt: NodeJS.Timeout | null = null;
  private promptedMs = -Infinity;
  private writtenId = 0;
  private readonly timers: NodeJS.Timeout[] = [];
  private readonly transport: SocketTransport;
  private readonly network: SocketNetwork;

  constructor(private readonly parts: RecorderParts) {
    const { settings, database, writer, warn, failed, nowMs, settledMs } = parts;
    this.budget = openBudget(settings.folder, nowMs, settings.firstPauseMs);
    const oldTree = new OldTree(path.join(settings.folder, 'before'));
    const onMismatch = (reason: string): void => this.resync(reason);
    const tree = path.join(settings.folder, 'tree');
    const znodes = () => database.tree.nodes.size - 1;
    const spans = new SpanKeeper(
      { tree, days: settings.bounds.days, znodes, nowMs, settledMs },
      settings.retention,
    );
    this.spans = spans;
    this.applier = new TxnApplier({ database, writer, oldTree, spans, onMismatch, failed, warn, nowMs });
    const common = { keepAlive: true, listensOnAllIps: false, waitMaxMs: null, authTimeoutMs: 10_000 };
    const { tls, sasl } = settings;
    const login = sasl !== null && 'naming' in sasl ? new KerberosClient(sasl.login, sasl.naming) : sasl;
    const security = { tls: tlsSettings(tls), sasl: login };
    const open = settings.relay === undefined ? undefined : relayed(settings.relay);
    this.transport = new SocketTransport({ ...common, ...security, open }, { info() {}, warn });
    this.network = new SocketNetwork({
      transport: this.transport,
      helloTimeoutMs: zabSettings.syncLimitMs,
      retryDelayMs: retryMsMin,
      handle: (event) => this.handle(event),
      failed,
      warn,
    });
  }

  /** Recovers the tree from disk, and adds any changes that the history lacks. */
  async start(): Promise<void> {
    const { database, storage, failed } = this.parts;
    const { applier } = this;
    const recovered = await storage.recover({
      beginSnapshot: () => applier.beginSnapshot(),
      beginRestore: () => applier.beginRestore('disk'),
      drift: () => database.drift(),
      replay: (payload) => applier.replay(payload),
    });
    applier.recovered();
    this.history = new History(storage.log, applier.hasTree ? recovered.zxid : zxidNone, 0);
    storage.log.onSynced = (count) =>
      this.handle((nowMs) => {
        this.history.synced(count);
        this.following?.logSynced(this.history.lastSynced, nowMs);
      });
    storage.log.onFailure = failed;
    this.timers.push(
      setInterval(() => this.handle((nowMs) => this.tick(nowMs)), tickMs / 2),
      setInterval(() => this.attempt(() => this.flush()), writeEveryMs),
      setInterval(() => this.attempt(() => this.maintain()), maintainEveryMs),
    );
  }

  private flush(): void {
    this.applier.flush();
    this.spans.writeEnd((write) => this.parts.storage.log.whenSynced(() => this.attempt(write)));
    this.reportWritten();
  }

  private flushSoon(): void {
    if (this.prompt !== null) return;
    this.prompt = setTimeout(
      () => {
        this.prompt = null;
        this.promptedMs = performance.now();
        if (!this.isStopping) this.attempt(() => this.flush());
      },
      Math.max(promptMs, this.promptedMs + promptGapMs - performance.now()),
    );
  }

  private reportWritten(): void {
    const { writer, written } = this.parts;
    if (writer.newestId !== this.writtenId) written?.();
    this.writtenId = writer.newestId;
  }

  private maintain(): void {
    const jumpedMs = this.parts.writer.returnToPresent();
    if (jumpedMs !== null) this.spans.returnTo(jumpedMs);
    this.parts.writer.maintain();
    const isSnapshotDue = this.spans.maintain();
    if (this.phase !== 'level') return;
    if (this.spans.isBroken) this.applier.resyncWhenAllowed();
    else if (isSnapshotDue) void this.parts.storage.beginSnapshot();
  }

  /** Applies new limits at once. */
  retain({ bounds, retention }: Pick<RecorderSettings, 'bounds' | 'retention'>): void {
    this.parts.writer.bounds = bounds;
    this.spans.retention = retention;
    this.attempt(() => this.maintain());
  }

  private tick(nowMs: number): void {
    this.following?.tick(nowMs);
    this.budget.tick(this.status().phase === 'level');
    if (this.phase === 'paused') this.connect();
  }

  private monotonicMs(): number {
    return this.parts.monotonicMs?.() ?? performance.now();
  }

  private attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.parts.failed(error as Error);
    }
  }

  private handle(event: (nowMs: number) => void): void {
    this.attempt(() => {
      event(this.monotonicMs());
      this.following?.flush();
    });
  }

  /** Sets the current leader's addresses. An empty list disconnects. */
  follow(leader: readonly HostPort[]): void {
    const isSame = JSON.stringify(leader) === JSON.stringify(this.leader);
    this.leader = this.order = leader;
    if (isSame && this.following !== null) return;
    this.retryMs = retryMsMin;
    this.disconnect('another server leads');
    this.connect();
  }

  observe({ zxid, proposalBytes }: WritesMessage): void {
    this.following?.observe({ zxid: BigInt(zxid), proposalBytes });
  }

  /**
   * Whether the tree has every transaction up to `zxid`, which a member reported. The leader must also answer a probe,
   * because a zxid alone could be that of another ensemble at the same address, or of a member that applies late.
   */
  async reaches(zxid: bigint): Promise<boolean> {
    const { following, applier } = this;
    if (following === null || this.phase !== 'level') return false;
    let committed: bigint | null = null;
    this.handle((nowMs) => following.confirm(nowMs, (last) => void (committed = last)));
    // Members report the start of an epoch as their zxid, although no transaction has it.
    const isReached = (wanted: bigint): boolean =>
      applier.lastApplied >= wanted || (zxidCounter(wanted) === 0n && following.epoch >= epochOf(wanted));
    const untilMs = performance.now() + reachesWithinMs;
    while (performance.now() < untilMs) {
      await sleep(1);
      if (this.following !== following) break;
      if (committed !== null && isReached(committed) && isReached(zxid)) return applier.isExact;
    }
    return false;
  }

  private connect(): void {
    clearTimeout(this.retry);
    if (this.isStopping) return;
    if (this.leader.length === 0) return void (this.phase = 'waiting');
    if (!this.budget.mayDial()) return void (this.phase = 'paused');
    this.phase = 'connecting';
    // Apply everything first, because the leader chooses the sync by the recorder's last zxid.
    this.applier.whenApplied(() => this.history.whenSettled(() => this.handle(() => this.dial())));
  }

  private dial(): void {
    if (this.following !== null || this.phase !== 'connecting' || this.isStopping) return;
    const { settings, storage, warn, failed } = this.parts;
    const { history, applier, network, budget } = this;
    const handle = (event: () => void): void => this.handle(event);
    const disk = new PeerStorage(storage, noEpochs(), handle, failed);
    const install = (): Promise<void> => {
      const receivedMs = this.parts.nowMs();
      return storage.installSnapshot(() => this.spans.replace(applier.lastApplied, receivedMs));
    };
    const tree = new ReplacedTree(disk, applier, history, handle, failed, () => this.deferSync(), install);
    const { serverId, juteMaxBufferBytes } = settings;
    const packetBytesMax = Math.max(zabSettings.packetBytesMax, juteMaxBufferBytes * 2);
    const zab = { ...zabSettings, packetBytesMax };
    const parts = { serverId, settings: zab, network, warn, history, state: tree, storage: tree };
    const following: FollowedLeader = new FollowedLeader(parts, this.order, {
      offered: (epoch) => {
        if (!budget.admits(epoch)) return this.pause();
        this.phase = 'receiving';
        this.reason = null;
      },
      snapshotBegins: () => budget.snapshotBegins(),
      onData: (unconfirmedMs) => applier.onData(unconfirmedMs),
      committed: (payload) => this.received(payload),
      caughtUp: (syncBytes) =>
        applier.caughtUp(() => {
          if (this.following !== following) return false;
          budget.caughtUp(syncBytes);
          this.phase = 'level';
          this.retryMs = retryMsMin;
          this.deferralsLeft = 0;
          return true;
        }),
      tooSlow: (reason) => {
        warn(`The recorder is disconnecting from the leader because the link is too slow: ${reason}.`);
        budget.linkTooSlow(reason);
        this.pause();
      },
      ended: (reason) => {
        if (this.following !== following) return;
        this.following = null;
        applier.left();
        // Rotate the addresses, so that one that uses up a whole attempt is not always first.
        if (this.phase === 'connecting') this.order = startingAfter(this.order, this.order[0]!);
        this.retryLater(reason);
      },
    });
    this.following = following;
  }

  /** Disconnects. Each tick checks whether the budget's pause is over. */
  private pause(): void {
    this.disconnect('the recorder pauses');
    this.phase = 'paused';
    this.reason = null;
  }

  private retryLater(reason: string): void {
    this.reason = reason;
    this.phase = 'connecting';
    this.retry = setTimeout(() => this.connect(), this.retryMs);
    this.retryMs = Math.min(this.retryMs * 2, retryMsMax);
  }

  /** Waiting costs the leader less than sending its whole tree, and leaves no gap in the history. */
  private deferSync(): boolean {
    if (this.deferralsLeft === 0) return false;
    this.deferralsLeft -= 1;
    const reason = 'the leader has not yet applied what it sent';
    this.disconnect(reason);
    this.retryLater(reason);
    return true;
  }

  private received(payload: Buffer): void {
    this.applier.push(payload);
    if (this.phase === 'level') this.flushSoon();
    const limit = this.parts.settings.queuedBytesMax ?? queuedBytesMax;
    if (this.applier.queuedBytes <= limit || this.phase === 'behind') return;
    this.parts.warn('The recorder is disconnecting from the leader until it has written what it received.');
    this.disconnect('too many changes are waiting to be written');
    this.phase = 'behind';
    this.deferralsLeft = deferralsMax;
    this.applier.whenApplied(() => this.connect());
  }

  /** Discards the local position, so that the leader sends its whole tree. */
  private resync(reason: string): void {
    // Without timers, recovery from disk is still running.
    if (this.timers.length === 0) return;
    this.disconnect(reason);
    this.reason = reason;
    const end = this.history.beginChange();
    this.parts.storage.log.whenSynced(() =>
      this.handle(() => {
        this.history.truncate(zxidNone, true);
        end();
      }),
    );
    this.connect();
  }

  private disconnect(reason: string): void {
    clearTimeout(this.retry);
    const { following } = this;
    this.following = null;
    if (following === null) return;
    following.close(reason);
    this.applier.left();
  }

  private condition(): Pick<RecorderStatus, 'phase' | 'reason' | 'behindSeconds' | 'pause'> {
    const { phase, reason, following } = this;
    if (phase === 'paused') {
      const pause = this.budget.pause();
      if (pause === null) return { phase: 'connecting', reason: null };
      return { phase, reason: pause.reason, pause: { cause: pause.cause, untilMs: pause.untilMs } };
    }
    if (following === null || phase === 'connecting') return { phase, reason };
    const behindMs = following.behindMs(this.monotonicMs()) + this.applier.waitedMs;
    if (phase === 'level' && behindMs <= upToDateLagMsMax) return { phase, reason };
    const behindSeconds = Math.round(behindMs / 1000);
    return { phase: phase === 'level' ? 'lagging' : phase, reason, behindSeconds };
  }

  status(): RecorderStatus {
    const { writer, database } = this.parts;
    const { position } = writer;
    return {
      ...this.condition(),
      zxid: position === null ? null : formatZxid(position),
      znodes: database.tree.nodes.size - 1,
      newestId: writer.newestId,
    };
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    this.disconnect('the recorder ends');
    for (const timer of this.timers) clearInterval(timer);
    this.transport.close();
    await new Promise<void>((done) => this.applier.whenApplied(done));
    this.applier.flush();
    await this.parts.storage.close();
    this.spans.close();
    this.parts.writer.close();
  }
}

/** Opens a recorder's storage. Throws a StorageError if another process has locked it. */
export function openStorage(folder: string, events: Parameters<typeof Storage.open>[1]): Storage {
  undoRetirement(path.join(folder, 'tree'));
  return Storage.open(storageSettings(path.join(folder, 'tree')), events);
}
