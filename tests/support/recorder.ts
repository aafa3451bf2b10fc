import { fork, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { restoreDefaults } from '@/lib/api/recorder';
import type { FromRecorder, RecorderStatus, ToRecorder } from '@/lib/data/history/recorder-messages';
import { HistoryReader, type HistoryQuery, type ReadChange } from '@/lib/data/history/reader';
import type { EnsembleMember } from './ensemble-members';
import { root } from './member';
import { until } from './wait';

/** A recorder process, started as the console starts it, with access to what it wrote. */
export class TestRecorder {
  private child: ChildProcess | null = null;
  status: RecorderStatus | null = null;
  readonly sessions: { readonly id: string; readonly atMs: number }[] = [];
  output = '';

  constructor(
    readonly folder: string,
    private readonly more: object = {},
  ) {}

  start(): void {
    const child = fork(path.join(root, 'dist/recorder/main.js'), { silent: true });
    this.child = child;
    child.stderr!.on('data', (chunk: Buffer) => (this.output += chunk.toString()));
    child.on('message', (message: FromRecorder) => {
      if (message.type === 'status') this.status = message.status;
      else if (message.type === 'sessions') this.sessions.push(...message.began);
      else if (message.type === 'failed') this.output += `${message.reason}\n`;
    });
    const settings = {
      folder: this.folder,
      serverId: 1_000_001,
      bounds: { days: 30, bytes: 1e9 },
      retention: restoreDefaults,
      tls: null,
      sasl: null,
      juteMaxBufferBytes: 1 << 20,
      ...this.more,
    };
    this.tell({ type: 'start', settings });
  }

  private tell(message: ToRecorder): void {
    this.child!.send(message);
  }

  /** Pass the leader, or all members that may become the leader. */
  follow(...members: readonly EnsembleMember[]): void {
    const leader = members.map(({ host, peerPorts }) => ({ host, port: peerPorts.quorum }));
    this.tell({ type: 'follow', leader });
  }

  get pid(): number {
    return this.child!.pid!;
  }

  /** Waits until it has recorded everything up to `zxid`. */
  async reached(zxid: bigint, timeoutMs?: number): Promise<void> {
    await until(
      `the recorder has ${zxid.toString(16)}`,
      () => (this.status?.phase === 'level' && BigInt(this.status.zxid ?? -1) >= zxid ? true : undefined),
      timeoutMs,
    ).catch((error: unknown) => {
      throw new Error(`${JSON.stringify(this.status)}\n${this.output}`, { cause: error });
    });
  }

  /** Newest first. Values are loaded only if `withImages` is set. */
  changes(query: HistoryQuery, withImages = true): ReadChange[] {
    const reader = new HistoryReader(path.join(this.folder, 'changes'));
    try {
      const found = [...reader.find(query)].flat();
      if (!withImages) return found;
      return found.map((change) => {
        const images = change.images();
        return { ...change, images: () => images };
      });
    } finally {
      reader.close();
    }
  }

  /** Stops it as the console's exit would, or with a signal that it cannot handle. */
  async stop(signal?: NodeJS.Signals): Promise<void> {
    const { child } = this;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    const gone = new Promise((resolve) => child.once('exit', resolve));
    if (signal === undefined) child.disconnect();
    else child.kill(signal);
    await gone;
    this.status = null;
  }
}
