import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { vi } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { RestoreRetention } from '@/lib/data/history/recorder-messages';
import { readSpans, type HistorySpan } from '@/lib/data/history/spans';
import { HistoryWriter } from '@/lib/data/history/writer';
import { openAcl } from '@/lib/protocol/data';
import type { Database } from '@/server/processors/database';
import { imageOf } from '@/server/recorder/images';
import { openStorage, Recorder } from '@/server/recorder/recorder';
import type { Storage } from '@/server/storage/storage';
import { connectTo } from '../../support/connect';
import { startInProcess, type InProcessServer } from '../../support/in-process';
import { freePorts } from '../../support/ports';
import { removeDir, tempDir } from '../../support/temp';
import { until } from '../../support/wait';
import { newDatabase } from './stage';

const bounds = { days: 30, bytes: 1e9 };

/** A one-member ensemble and its recorder, both in this process. The test controls the clock. */

export interface State {
  readonly zxid: bigint;
  readonly atMs: number;
  readonly tree: string[];
}

/** The path, value and versions of each znode that clients created. */
export function treeOf({ tree }: Pick<Database, 'tree'>): string[] {
  const { nodes } = tree;
  return [...nodes.walk()]
    .filter((slot) => !/^\/(zookeeper.*)?$/.test(nodes.path(slot) || '/'))
    .map((slot) => {
      const { mzxid, version, aversion } = imageOf(tree, slot).stat;
      return `${nodes.path(slot)} ${nodes.data(slot)?.toString().slice(0, 20)} ${mzxid} ${version} ${aversion}`;
    })
    .sort();
}

const quiet = (): void => {};
const failed = (error: Error): never => {
  throw error;
};

export class SpanScene {
  nowMs = Date.UTC(2026, 0, 1);
  /** The leader's clock minus the console's. */
  aheadMs = 0;
  /** The time that retention trusts. */
  settledMs = Infinity;
  retention: RestoreRetention = { hours: 24, bytes: 1e9 };
  server!: InProcessServer;
  client!: ZooKeeperClient;
  recorder: Recorder | null = null;
  storage!: Storage;
  folder: string;
  readonly dataDir: string;

  private constructor(
    readonly home: string,
    readonly ports: readonly number[],
  ) {
    this.folder = path.join(home, 'recorder');
    this.dataDir = path.join(home, 'member');
  }

  static async create(): Promise<SpanScene> {
    return new SpanScene(await tempDir('spans'), await freePorts(3));
  }

  get spans(): HistorySpan[] {
    return readSpans(path.join(this.folder, 'tree'));
  }

  async startMember({ isEmpty = false, sendsTree = false } = {}): Promise<void> {
    const [clientPort, quorum, election] = this.ports as [number, number, number];
    if (isEmpty) rmSync(this.dataDir, { recursive: true, force: true });
    mkdirSync(this.dataDir, { recursive: true });
    writeFileSync(path.join(this.dataDir, 'myid'), '7\n');
    const ensemble = { standaloneEnabled: 'false', 'server.7': `127.0.0.1:${quorum}:${election}` };
    this.server = await startInProcess(
      this.dataDir,
      { clientPort, forceSync: 'no', initLimit: 60, syncLimit: 60, ...ensemble },
      { 'zookeeper.forceSnapshotSync': String(sendsTree) },
      { wallMs: () => this.nowMs + this.aheadMs, monotonicMs: () => performance.now() },
    );
    this.client = connectTo(clientPort, { sessionTimeoutMs: 40_000 });
    await until('the member serves', () => this.client.exists('/'), undefined, 5);
  }

  async stopMember(): Promise<void> {
    this.recorder?.follow([]);
    await this.server.close();
    this.client.close();
  }

  async startRecorder(): Promise<void> {
    const { folder, retention } = this;
    mkdirSync(folder, { recursive: true });
    const nowMs = () => this.nowMs;
    const events = { warn: quiet, onCommit: quiet, onSlowCommit: quiet, onSnapshot: quiet };
    this.storage = openStorage(folder, { ...events, onSnapshotFailure: failed });
    this.recorder = new Recorder({
      settings: {
        folder,
        serverId: 1_000_001,
        bounds,
        retention,
        tls: null,
        sasl: null,
        juteMaxBufferBytes: 1 << 20,
      },
      writer: new HistoryWriter(path.join(folder, 'changes'), bounds, nowMs, () => this.settledMs),
      settledMs: () => this.settledMs,
      storage: this.storage,
      database: newDatabase(),
      warn: quiet,
      failed,
      nowMs,
      monotonicMs: () => 0,
    });
    await this.recorder.start();
  }

  async follow(): Promise<void> {
    this.recorder!.follow([{ host: '127.0.0.1', port: this.ports[1]! }]);
    await until('the recorder is in sync', () => this.recorder!.applier.isExact || undefined, undefined, 2);
  }

  async stopRecorder(): Promise<void> {
    await this.recorder?.stop();
    this.recorder = null;
  }

  /** Runs a write one second later, and returns the member's state after it. */
  async write(action: (client: ZooKeeperClient) => Promise<unknown>): Promise<State> {
    this.nowMs += 1_000;
    await action(this.client);
    const zxid = this.server.database.lastApplied;
    const { recorder } = this;
    if (recorder?.status().phase === 'level')
      await until('it is recorded', () => recorder.applier.lastApplied >= zxid || undefined, undefined, 1);
    return { zxid, atMs: this.nowMs, tree: treeOf(this.server.database) };
  }

  create(znode: string, value = ''): Promise<State> {
    return this.write((client) => client.create(znode, Buffer.from(value), openAcl, 'persistent'));
  }

  /** Applies the retention, and takes a snapshot if one is due. */
  async maintain(): Promise<void> {
    const begun = vi.spyOn(this.storage, 'beginSnapshot');
    this.recorder!.retain({ bounds, retention: this.retention });
    await begun.mock.results[0]?.value;
    begun.mockRestore();
    this.recorder!.retain({ bounds, retention: this.retention });
  }

  async stop(): Promise<void> {
    await this.stopRecorder();
    await this.stopMember();
    await removeDir(this.home);
  }
}
