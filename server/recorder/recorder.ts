import path from 'node:path';
import { formatZxid, zxidNone } from '@/lib/protocol/zxid';
import type { HistoryWriter } from '@/lib/recorder/writer';
import { KerberosClient } from '@/lib/sasl/kerberos-client';
import { PeerStorage } from '@/server/peer/peer-storage';
import { SocketNetwork } from '@/server/peer/socket-network';
import type { Database } from '@/server/processors/database';
import type { HostPort } from '@/server/quorum/contract';
import { Storage } from '@/server/storage/storage';
import { SocketTransport } from '@/server/transport/socket-transport';
import { History } from '@/server/zab/history';
import { FollowedLeader, noEpochs } from './followed-leader';
import { Notes } from './notes';
import { OldTree } from './old-tree';
import { relayed } from './relayed';
import { ReplacedTree } from './replaced-tree';
import type { RecorderPhase, RecorderSettings, RecorderStatus } from './settings';
import { storageSettings, tickMs, tlsSettings, zabSettings } from './usual-settings';

/**
 * Follows a leader as an observer that is in nobody's configuration, and writes every change of a znode to the history. Its own log and
 * snapshots let it go on where it ended: the leader then sends what is missing.
 */

/** What was received and is not applied may grow so large before the recorder leaves the leader. */
const queuedBytesMax = 64 << 20;
const writeEveryMs = 200;
const tidyEveryMs = 10_000;
const retryMsMin = 500;
const retryMsMax = 30_000;

export interface RecorderParts {
  readonly settings: RecorderSettings;
  readonly database: Database;
  readonly writer: HistoryWriter;
  readonly storage: Storage;
  readonly warn: (sentence: string) => void;
  /** It cannot go on. */
  readonly failed: (error: Error) => void;
}

export class Recorder {
  readonly notes: Notes;
  private history!: History;
  private leader: readonly HostPort[] = [];
  private following: FollowedLeader | null = null;
  private phase: RecorderPhase = 'waiting';
  private reason: string | null = null;
  private retryMs = retryMsMin;
  private retry: NodeJS.Timeout | undefined;
  private isStopping = false;
  private readonly timers: NodeJS.Timeout[] = [];
  private readonly transport: SocketTransport;
  private readonly network: SocketNetwork;

  constructor(private readonly parts: RecorderParts) {
    const { settings, database, writer, warn, failed } = parts;
    const oldTree = new OldTree(path.join(settings.folder, 'before'));
    const doubts = (reason: string): void => this.startAnew(reason);
    this.notes = new Notes({ database, writer, oldTree, doubts, failed, warn });
    const common = { keepAlive: true, listensOnAllIps: false, patienceMs: null, authTimeoutMs: 10_000 };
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

  /** Reads what is on disk; the history then has all of it. */
  async start(): Promise<void> {
    const { database, storage, failed } = this.parts;
    const { notes } = this;
    const recovered = await storage.recover({
      beginSnapshot: () => notes.beginSnapshot(),
      beginRestore: () => notes.beginRestore('disk'),
      drift: () => database.drift(),
      replay: (payload) => notes.replay(payload),
    });
    notes.recovered();
    this.history = new History(storage.log, notes.hasTree ? recovered.zxid : zxidNone, 0);
    storage.log.onSynced = (count) =>
      this.handle((nowMs) => {
        this.history.synced(count);
        this.following?.logSynced(this.history.lastSynced, nowMs);
      });
    storage.log.onFailure = failed;
    this.timers.push(
      setInterval(() => this.handle((nowMs) => this.following?.tick(nowMs)), tickMs / 2),
      setInterval(() => this.attempt(() => notes.flush()), writeEveryMs),
      setInterval(() => this.attempt(() => this.parts.writer.tidy()), tidyEveryMs),
    );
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
      event(performance.now());
      this.following?.flush();
    });
  }

  /** Who leads now; nobody's address ends the connection. */
  follow(leader: readonly HostPort[]): void {
    const isSame = JSON.stringify(leader) === JSON.stringify(this.leader);
    this.leader = leader;
    if (isSame && this.following !== null) return;
    this.retryMs = retryMsMin;
    this.leave('another server leads');
    this.connect();
  }

  private connect(): void {
    clearTimeout(this.retry);
    if (this.isStopping) return;
    if (this.leader.length === 0) return void (this.phase = 'waiting');
    this.phase = 'connecting';
    // The leader judges by what the tree has.
    this.notes.whenApplied(() => this.history.whenSettled(() => this.handle(() => this.dial())));
  }

  private dial(): void {
    if (this.following !== null || this.phase !== 'connecting' || this.isStopping) return;
    const { settings, storage, warn, failed } = this.parts;
    const { history, notes, network } = this;
    const handle = (event: () => void): void => this.handle(event);
    const disk = new PeerStorage(storage, noEpochs(), handle, failed);
    const tree = new ReplacedTree(disk, notes, history, handle, failed);
    const { serverId, juteMaxBufferBytes } = settings;
    const packetBytesMax = Math.max(zabSettings.packetBytesMax, juteMaxBufferBytes * 2);
    const zab = { ...zabSettings, packetBytesMax };
    const parts = { serverId, settings: zab, network, warn, history, state: tree, storage: tree };
    const following: FollowedLeader = new FollowedLeader(parts, this.leader, {
      connected: () => {
        this.phase = 'receiving';
        this.reason = null;
      },
      committed: (payload) => this.received(payload),
      level: () =>
        notes.level(() => {
          if (this.following !== following) return false;
          this.phase = 'level';
          this.retryMs = retryMsMin;
          return true;
        }),
      ended: (reason) => {
        if (this.following !== following) return;
        this.following = null;
        notes.left();
        this.again(reason);
      },
    });
    this.following = following;
  }

  private again(reason: string): void {
    this.reason = reason;
    this.phase = 'connecting';
    this.retry = setTimeout(() => this.connect(), this.retryMs);
    this.retryMs = Math.min(this.retryMs * 2, retryMsMax);
  }

  private received(payload: Buffer): void {
    this.notes.push(payload);
    const most = this.parts.settings.queuedBytesMax ?? queuedBytesMax;
    if (this.notes.queuedBytes <= most || this.phase === 'behind') return;
    this.parts.warn('The recorder leaves the leader until it has written what it received.');
    this.leave('too much waits to be written');
    this.phase = 'behind';
    this.notes.whenApplied(() => this.connect());
  }

  /** Nothing that is here counts for the leader any more: it sends its whole tree. */
  private startAnew(reason: string): void {
    // Else what is on the disk is still being read.
    if (this.timers.length === 0) return;
    this.leave(reason);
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

  private leave(reason: string): void {
    clearTimeout(this.retry);
    const { following } = this;
    this.following = null;
    if (following === null) return;
    following.close(reason);
    this.notes.left();
  }

  status(): RecorderStatus {
    const { writer, database } = this.parts;
    const { position } = writer;
    return {
      phase: this.phase,
      reason: this.reason,
      zxid: position === null ? null : formatZxid(position),
      znodes: database.tree.nodes.size - 1,
      newestId: writer.newestId,
    };
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    this.leave('the recorder ends');
    for (const timer of this.timers) clearInterval(timer);
    this.transport.close();
    await new Promise<void>((done) => this.notes.whenApplied(done));
    this.notes.flush();
    await this.parts.storage.close();
    this.parts.writer.close();
  }
}

/** Opens the folders of a recorder; throws a StorageError where another process has them. */
export function openStorage(folder: string, events: Parameters<typeof Storage.open>[1]): Storage {
  return Storage.open(storageSettings(path.join(folder, 'tree')), events);
}
