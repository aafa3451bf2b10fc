import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import type { ZooKeeperClient } from '@/lib/client/client';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import type { ClusterSettings } from '@/lib/config/settings';
import { HistoryWriter } from '@/lib/data/history/writer';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '@/lib/services/history/recorder/recorder';
import { Database } from '@/server/processors/database';
import { openStorage, Recorder } from '@/server/recorder/recorder';
import { SessionTracker } from '@/server/session/session-tracker';
import { connectTo } from '../../../../../support/connect';
import { cluster, startServices, type ServicesHost } from '../../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../../support/in-process';
import { freePorts } from '../../../../../support/ports';
import { removeDir, tempDir } from '../../../../../support/temp';
import { until } from '../../../../../support/wait';

/** A real member, a real recorder and the console's services in one process. The test controls the clock. */

export interface WorldOptions {
  readonly chroot: string;
  /** If set, the member is standalone and watches record these subtrees (the whole tree if the list is empty). */
  readonly watched: readonly string[] | null;
  /** A recorder that reconnects receives a full snapshot of the tree. */
  readonly hasGaps: boolean;
  readonly historyBytes: number;
  /** By how much the member's clock is ahead. */
  readonly aheadMs: number;
}

const clockKey = Symbol.for('zoodeck.clock');
const fail = (error: Error): never => {
  throw error;
};
let worlds = 0;

export class World {
  private readonly number = (worlds += 1);
  /** The worlds of one process share the console's journal, which keeps the newest jobs. */
  nowMs = Date.UTC(2026, 0, this.number);
  aheadMs: number;
  cluster!: ClusterSettings;
  private home!: string;
  private ports!: number[];
  private server!: InProcessServer;
  private host!: ServicesHost;
  private recording: { readonly recorder: Recorder; readonly writer: HistoryWriter } | null = null;
  private readonly clients: ZooKeeperClient[] = [];

  constructor(readonly options: WorldOptions) {
    this.aheadMs = options.aheadMs;
  }

  async start(): Promise<void> {
    const after = (delayMs: number, run: () => void) => {
      const timer = setTimeout(run, delayMs).unref();
      return () => clearTimeout(timer);
    };
    Object.assign(globalThis, { [clockKey]: { now: () => this.nowMs, after } });
    this.home = await tempDir('history-model');
    this.ports = await freePorts(3);
    mkdirSync(path.join(this.home, 'member'));
    writeFileSync(path.join(this.home, 'member', 'myid'), '1\n');
    await this.startMember();
    const { chroot, watched } = this.options;
    const history = { ...defaultHistorySettings, subtrees: watched ?? [] };
    this.cluster = cluster(`world${this.number}`, [this.ports[0]!], {
      chroot,
      history,
      sessionTimeoutMs: 40_000,
    });
    this.host = startServices([this.cluster]);
  }

  private async startMember(): Promise<void> {
    const [clientPort, quorum, election] = this.ports as [number, number, number];
    const ensemble = {
      standaloneEnabled: 'false',
      initLimit: 30,
      syncLimit: 30,
      'server.1': `127.0.0.1:${quorum}:${election}`,
    };
    this.server = await startInProcess(
      path.join(this.home, 'member'),
      { clientPort, forceSync: 'no', ...(this.options.watched === null && ensemble) },
      { 'zookeeper.forceSnapshotSync': String(this.options.hasGaps) },
      { wallMs: () => this.nowMs + this.aheadMs, monotonicMs: () => performance.now() },
    );
  }

  async connect(chroot = this.options.chroot): Promise<ZooKeeperClient> {
    const connection = { members: [{ host: '127.0.0.1', port: this.ports[0]! }], chroot };
    const client = connectTo(this.ports[0]!, { sessionTimeoutMs: 40_000, connection });
    this.clients.push(client);
    await until('the client is connected', () => client.exists('/'), undefined, 2);
    return client;
  }

  /** The next leader may have a different clock offset. */
  async replaceLeader(aheadMs: number): Promise<void> {
    await this.server.close();
    this.aheadMs = aheadMs;
    await this.startMember();
    for (const client of this.clients.filter(({ status }) => status.state !== 'closed'))
      await until('the client is back', () => client.exists('/'), undefined, 5);
    if (this.recording === null) return;
    this.recording.recorder.follow([]);
    await this.follow();
  }

  async startRecorder(): Promise<void> {
    if (this.options.watched !== null) {
      clusterRecorder(this.cluster).start();
      return void (await until(
        'watches record',
        () => clusterRecorder(this.cluster).isInSync || undefined,
        undefined,
        2,
      ));
    }
    const folder = recorderFolder(this.cluster);
    const nowMs = () => this.nowMs;
    const quiet = () => undefined;
    const bounds = { days: 30, bytes: this.options.historyBytes };
    const writer = new HistoryWriter(path.join(folder, 'changes'), bounds, nowMs);
    const events = {
      warn: quiet,
      onCommit: quiet,
      onSlowCommit: quiet,
      onSnapshot: quiet,
      onSnapshotFailure: fail,
    };
    const recorder = new Recorder({
      settings: {
        folder,
        serverId: 1_000_001,
        bounds,
        retention: { hours: 24, bytes: 1e9 },
        tls: null,
        sasl: null,
        juteMaxBufferBytes: 1 << 20,
      },
      database: new Database(new SessionTracker(2_000, 0), true, () => 0, 'on'),
      storage: openStorage(folder, events),
      writer,
      warn: quiet,
      failed: fail,
      nowMs,
      // The connection has zero latency, however busy this machine is.
      monotonicMs: () => 0,
    });
    await recorder.start();
    this.recording = { recorder, writer };
    await this.follow();
  }

  private async follow(): Promise<void> {
    const { recorder } = this.recording!;
    recorder.follow([{ host: '127.0.0.1', port: this.ports[1]! }]);
    await until(
      'the recorder has caught up',
      () => recorder.status().phase === 'level' || undefined,
      undefined,
      2,
    );
    await this.recorded();
  }

  /** A killed recorder loses the changes that it has not yet written to the history. */
  async stopRecorder(isKilled: boolean): Promise<void> {
    await clusterRecorder(this.cluster).stop();
    const recorder = this.recording?.recorder;
    this.recording = null;
    if (recorder !== undefined && isKilled) recorder.applier.flush = () => undefined;
    await recorder?.stop();
  }

  /** Waits until the recorder has caught up, then advances the clock. */
  async pass(ms: number): Promise<void> {
    const notes = this.recording?.recorder.applier;
    const last = this.server.database.lastApplied;
    while (notes !== undefined && BigInt.asUintN(32, last) > 0n && notes.lastApplied < last) await turn();
    if (ms > 1) await clusterRecorder(this.cluster).catchUp({ stats: [] });
    this.nowMs += ms;
  }

  /** Waits until the history contains every change so far. */
  async recorded(): Promise<void> {
    await this.pass(2);
    this.recording?.recorder.applier.flush();
  }

  /** Runs the recorder's ten-second maintenance: it thins, packs and drops history. */
  async maintain(): Promise<void> {
    await this.recorded();
    this.recording?.writer.maintain();
  }

  async stop(): Promise<void> {
    for (const client of this.clients) client.close();
    await this.stopRecorder(false);
    await this.host.stop();
    await this.server.close();
    await removeDir(this.home);
    Reflect.deleteProperty(globalThis, clockKey);
  }
}
