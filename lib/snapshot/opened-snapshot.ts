import { randomBytes, randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {
  snapshotClusterId,
  type SnapshotHistory,
  type SourceFacts,
  type SourceNote,
} from '@/lib/api/snapshots';
import { clock } from '@/lib/config/clock';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { consoleHost } from '@/lib/config/host';
import { setSnapshotCluster } from '@/lib/config/live-settings';
import { privateSocket, type PrivateSocket } from '@/lib/config/private-socket';
import { connectedCluster } from '@/lib/config/resolve';
import { Secret } from '@/lib/config/secret';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { snapshotValueBytesMax, type LoadProgress, type SnapshotTask, type SourceRequest } from './messages';
import { TaskProcess } from './task';

/** The one snapshot that the console shows. The launcher opens it for `zoodeck open`, and a route for an upload. */

const labelCharsMax = 60;
/** The tree is served first. */
const historyNiceness = 10;

/** Each snapshot has a folder in this one. It is emptied when the console starts. */
export const snapshotsFolder = (dataDir: string): string => path.join(dataDir, 'console', 'opened-snapshots');

const slot = singleton('openedSnapshot', () => ({
  current: null as OpenedSnapshot | null,
  isDataTemporary: false,
}));

/** If the console is killed, a snapshot's process then deletes the whole data folder, and not only its own. */
export function markDataTemporary(): void {
  slot().isDataTemporary = true;
}

/** Returns null for any other cluster. */
export function openedSnapshot(cluster?: ClusterSettings): OpenedSnapshot | null {
  const { current } = slot();
  return cluster === undefined || cluster.snapshot?.folder === current?.folder ? current : null;
}

export class OpenedSnapshot {
  readonly folder = path.join(snapshotsFolder(consoleHost().settings.dataDir), randomUUID());
  readonly openedAt = clock.now();
  /** Set once it is loaded. */
  facts!: SourceFacts;
  failure: string | null = null;
  history: SnapshotHistory = { state: 'none', transactions: 0 };
  historyEnded: Promise<void> = Promise.resolve();
  /** The process that has the tree. */
  server: TaskProcess | null = null;
  private historyProcess: TaskProcess | null = null;
  private socket: PrivateSocket | null = null;
  private isClosed = false;
  private readonly leftover = slot().isDataTemporary ? consoleHost().settings.dataDir : this.folder;

  constructor(
    readonly origin: 'command' | 'upload',
    readonly name: string,
  ) {
    mkdirSync(this.folder, { recursive: true, mode: 0o700 });
  }

  private async load(task: SnapshotTask, onProgress: (progress: LoadProgress) => void): Promise<number> {
    this.server = new TaskProcess(task, onProgress);
    const outcome = await this.server.outcome;
    if (outcome.type !== 'loaded') throw new Error('The process of the snapshot reported no tree.');
    const { facts } = outcome;
    // An upload is stored under a name of our own.
    const named = <Part extends { readonly file?: string | null | undefined }>(part: Part): Part =>
      this.origin === 'upload' && typeof part.file === 'string' ? { ...part, file: this.name } : part;
    this.facts = { ...named(facts), notes: facts.notes.map(named) };
    return outcome.port;
  }

  private clusterAt(connect: string): ClusterSettings {
    const { protobuf = { files: [], messages: [] } } = consoleHost().settings;
    return {
      ...connectedCluster(connect, protobuf),
      id: snapshotClusterId,
      label: [...this.name].slice(0, labelCharsMax).join(''),
      color: 'violet',
      source: 'snapshot',
      adminServer: null,
      metricsProvider: null,
    };
  }

  /** Loads the source, and serves it read-only. Returns its cluster, or throws SnapshotRefused. */
  async serve(
    source: SourceRequest,
    onProgress: (progress: LoadProgress) => void = () => {},
  ): Promise<ClusterSettings> {
    const token = randomBytes(32).toString('hex');
    const { folder, leftover } = this;
    const copySocket = (this.socket = privateSocket('snapshot')).path;
    const port = await this.load({ type: 'serve', source, token, copySocket, leftover }, onProgress);
    void this.server!.exited.then((reason) => (this.failure = this.isClosed ? null : reason));
    if (this.facts.logs > 0) this.history = { state: 'reading', transactions: 0 };
    return {
      ...this.clusterAt(`127.0.0.1:${port}`),
      readOnly: true,
      juteMaxBuffer: snapshotValueBytesMax,
      history: { ...defaultHistorySettings, recorder: false },
      snapshot: { mode: 'readOnly', folder, at: this.facts.at, token: new Secret(token), copySocket },
    };
  }

  /** Loads the source into the data folders of servers that will listen at `connect`. Returns their cluster. */
  async seed(
    source: SourceRequest,
    servers: { readonly dataDirs: readonly string[]; readonly connect: string },
    onProgress: (progress: LoadProgress) => void,
  ): Promise<ClusterSettings> {
    const { folder, leftover } = this;
    await this.load({ type: 'seed', source, dataDirs: servers.dataDirs, leftover }, onProgress);
    const cluster = this.clusterAt(servers.connect);
    const restart = { ...cluster.restart, way: 'bundled' } as const;
    return {
      ...cluster,
      bundled: true,
      restart,
      snapshot: { mode: 'sandbox', folder, at: null, token: null, copySocket: null },
    };
  }

  /** The history also reads logs that the tree does not need. */
  private addNotes(found: readonly SourceNote[]): void {
    const { notes } = this.facts;
    const added = found.filter(
      ({ kind, zxid }) => !notes.some((one) => one.kind === kind && one.zxid === zxid),
    );
    this.facts = { ...this.facts, notes: [...notes, ...added] };
  }

  /** Turns the logs into a history, in the background. */
  readHistory(source: SourceRequest): void {
    if (this.history.state !== 'reading' || this.isClosed) return;
    const folder = path.join(this.folder, 'recorder', 'changes');
    const task = { type: 'history', source, folder, lastZxid: this.facts.zxid ?? '0x0' } as const;
    const note = (state: SnapshotHistory['state'], transactions: number): void =>
      void (this.history = { state, transactions });
    const builder = new TaskProcess(task, ({ transactions }) => note('reading', transactions));
    this.historyProcess = builder;
    this.historyEnded = builder.outcome.then(
      (outcome) => {
        if (outcome.type === 'written') this.addNotes(outcome.notes);
        note('done', outcome.type === 'written' ? outcome.transactions : 0);
      },
      (error: unknown) => {
        note('failed', this.history.transactions);
        if (!this.isClosed)
          consoleHost().log.warn(
            { event: 'snapshotHistoryFailed', err: error },
            'the logs were not read to the end',
          );
      },
    );
    try {
      if (builder.child.pid !== undefined) os.setPriority(builder.child.pid, historyNiceness);
    } catch {
      // It has ended already, or the system does not allow it.
    }
  }

  /** Makes this the cluster `snapshot`, and closes the one before. */
  async show(cluster: ClusterSettings): Promise<void> {
    const before = slot().current;
    // Two snapshots could have the same port, so the first must leave before the second comes.
    if (before !== null) await before.close();
    slot().current = this;
    await setSnapshotCluster(cluster);
  }

  /** Removes the cluster from a running console, and discards the snapshot. */
  async close(): Promise<void> {
    if (slot().current === this) await setSnapshotCluster(null);
    await this.discard();
  }

  /** Ends the processes, and deletes all that they wrote. */
  async discard(): Promise<void> {
    this.isClosed = true;
    if (slot().current === this) slot().current = null;
    await Promise.all([this.server?.kill(), this.historyProcess?.kill()]);
    this.socket?.remove();
    await rm(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
