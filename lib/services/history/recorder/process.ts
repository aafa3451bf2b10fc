import 'server-only';
import type { ChildProcess } from 'node:child_process';
import os from 'node:os';
import type { Member } from '@/lib/base/connection-string';
import type { Dialer } from '@/lib/client/dialer';
import { consoleHost } from '@/lib/config/host';
import type {
  FromRecorder,
  RecorderSettings,
  RecorderStatus,
  RecorderChangeEvent,
  ToRecorder,
  WatchMessage,
  WritesMessage,
} from '@/lib/data/history/recorder-messages';
import { privateSocket } from '@/lib/config/private-socket';
import { minuteMs } from '@/lib/base/duration';
import { settledTime } from '@/lib/config/retention-clock';
import { every } from '@/lib/services/core/periodic/every';
import { Heartbeat } from './heartbeat';
import { Relay } from './relay';

/** The console's handle for a recorder process. The process ends with the console, and reports its own progress. */

const heapMb = 8_192;
/** Changes that are not written within this time are fetched from the leader again. */
const endWaitMs = 1_000;
const lastErrorMax = 2_000;
/** The console and members on the same machine get the CPU first. */
const niceness = 10;

export interface RecorderEvents {
  status(status: RecorderStatus): void;
  sessions(): void;
  written(): void;
  /** Reports changes of the znodes passed to `watch`. `isMissed` is set if some were dropped. */
  changed(changes: readonly RecorderChangeEvent[], isMissed: boolean): void;
  /** The process exited unexpectedly. */
  ended(reason: string): void;
}

export type Watched = Extract<FromRecorder, { type: 'watched' }>;

function lowerPriority(pid: number | undefined): void {
  try {
    if (pid !== undefined) os.setPriority(pid, niceness);
  } catch {
    // It has ended already, or the system does not allow it.
  }
}

export class RecorderProcess {
  /** Where the process serves its tree. */
  readonly copySocket = privateSocket('copy');
  private readonly child: ChildProcess;
  private readonly relay: Relay | null;
  private lastError = '';
  private isEnding = false;
  private readonly exited: Promise<void>;
  private readonly pendingWatches = new Map<number, (answer: Watched | null) => void>();
  private lastWatchId = 0;
  private readonly heartbeat = new Heartbeat((status) => !this.isEnding && this.events.status(status));

  constructor(
    settings: RecorderSettings,
    /** The tunnel for its connections, or null if it connects directly. */
    tunnel: Dialer | null,
    private readonly events: RecorderEvents,
  ) {
    this.relay =
      tunnel &&
      new Relay(tunnel, (error) => {
        this.lastError = error.message;
        this.child.kill();
      });
    this.child = consoleHost().startProgram('recorder/main', [], heapMb);
    lowerPriority(this.child.pid);
    this.child.stderr?.on('data', (text: Buffer) => {
      this.lastError = (this.lastError + text.toString()).slice(-lastErrorMax);
    });
    this.child.on('message', (message: FromRecorder) => this.onMessage(message));
    this.exited = new Promise((resolve) => {
      this.child.on('error', (error) => {
        this.lastError = error.message;
        resolve();
      });
      this.child.once('exit', () => resolve());
    });
    const beats = setInterval(() => this.heartbeat.tick(), 1_000).unref();
    const times = every(
      'recorderClock',
      minuteMs,
      () => void this.sendMessage({ type: 'clock', settledMs: settledTime() }),
    );
    void this.exited.then(() => {
      times.stop();
      clearInterval(beats);
      this.relay?.close();
      this.copySocket.remove();
      for (const answer of this.pendingWatches.values()) answer(null);
      if (!this.isEnding) events.ended(this.lastError.trim().split('\n').at(-1) ?? '');
    });
    this.sendMessage({
      type: 'start',
      settings: {
        ...settings,
        settledMs: settledTime(),
        relay: this.relay?.path,
        copySocket: this.copySocket.path,
      },
    });
  }

  private onMessage(message: FromRecorder): void {
    if (this.isEnding) return;
    switch (message.type) {
      case 'status':
        return this.heartbeat.beat(message.status);
      case 'alive':
        return this.heartbeat.beat();
      case 'sessions':
        return this.events.sessions();
      case 'written':
        return this.events.written();
      case 'changed':
        return this.events.changed(message.changes, message.isMissed);
      case 'watched':
        this.pendingWatches.get(message.id)?.(message);
        return void this.pendingWatches.delete(message.id);
      case 'failed':
        this.lastError = message.reason;
    }
  }

  private sendMessage(message: ToRecorder): boolean {
    // A send fails only when the process is ending, and `exit` reports that with the better reason.
    return this.child.connected && this.child.send(message, () => {});
  }

  follow(leader: readonly Member[]): void {
    if (this.relay !== null) this.relay.allowed = leader;
    this.sendMessage({ type: 'follow', leader });
  }

  retain(limits: Pick<RecorderSettings, 'bounds' | 'retention'>): void {
    this.sendMessage({ type: 'retain', ...limits });
  }

  report(writes: Omit<WritesMessage, 'type'>): void {
    this.sendMessage({ type: 'writes', ...writes });
  }

  /** Subscribes to changes of these znodes. Returns null if the process has ended. */
  watch(wants: Pick<WatchMessage, 'nodes' | 'subtrees'>): Promise<Watched | null> {
    this.lastWatchId += 1;
    const id = this.lastWatchId;
    return new Promise((resolve) => {
      if (!this.child.connected) return resolve(null);
      this.pendingWatches.set(id, resolve);
      this.sendMessage({ type: 'watch', id, ...wants, ended: { nodes: [], subtrees: [] } });
    });
  }

  unwatch(ended: WatchMessage['ended']): void {
    this.sendMessage({ type: 'watch', id: null, nodes: [], subtrees: [], ended });
  }

  /** Lets the process flush its changes, and kills it after a timeout. */
  async end(): Promise<void> {
    this.isEnding = true;
    if (this.child.connected) this.child.disconnect();
    const timer = setTimeout(() => this.child.kill('SIGKILL'), endWaitMs);
    await this.exited;
    clearTimeout(timer);
  }
}
