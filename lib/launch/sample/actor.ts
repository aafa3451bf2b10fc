import net from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { SampleActivity, SampleActor } from '@/lib/api/sample';
import type { ConnectionString } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { formatSessionId } from '@/lib/protocol/session-id';
import { Group } from '@/lib/recipes/membership';
import type { SampleClientSpec } from './clients';

/** One sample client with its own session. Its role restarts whenever it ends. */

/** Short, so that users can watch a session expire. Members count in ticks of 2 s, so it cannot be much shorter. */
const sessionTimeoutMs = 5_000;
/** The restart delay after a crash. The session has expired by then. */
const crashRestartDelayMs = 10_000;
const restartDelayMs = 1_000;

export interface ActorContext {
  /** The chroot confines the clients to their own subtree. */
  readonly connection: ConnectionString;
  readonly onChange: () => void;
  /** Recreates the znodes that roles need, if they were deleted. */
  readonly restore: () => Promise<void>;
}

export class Actor {
  private session: string | null = null;
  private doing: SampleActivity = 'connects';
  private detail: string | null = null;
  private since = Date.now();
  private client: ZooKeeperClient | null = null;
  private socket: net.Socket | null = null;
  private isEnding = false;

  constructor(
    private readonly spec: SampleClientSpec,
    private readonly context: ActorContext,
  ) {}

  view(): SampleActor {
    const { name, role, recipe, path } = this.spec;
    const { session, doing, detail, since } = this;
    return { name, role, recipe, path: this.context.connection.chroot + path, session, doing, detail, since };
  }

  async run(): Promise<void> {
    while (!this.isEnding) {
      await this.runOnce();
      if (this.isEnding) return;
      await pause(this.doing === 'crashed' ? crashRestartDelayMs : restartDelayMs);
      await this.context.restore();
    }
  }

  /** Simulates a crash: drops the connection without closing the session. The client restarts later. */
  crash(): void {
    if (this.client === null || this.doing === 'crashed') return;
    this.setActivity('crashed');
    this.socket?.destroy();
    // The connection is already gone, so the members never receive this close.
    void this.client.close();
  }

  async end(): Promise<void> {
    this.isEnding = true;
    await this.client?.close();
  }

  private async runOnce(): Promise<void> {
    const client = new ZooKeeperClient({
      connection: this.context.connection,
      sessionTimeoutMs,
      dial: ({ host, port }) => (this.socket = net.connect(port, host)),
      // Ignored, because a failed role restarts.
      onListenerFault: () => undefined,
    });
    this.client = client;
    this.setActivity('connects');
    // The role may be sleeping, and would only notice the closed client afterwards.
    const closed = new Promise<void>((resolve) => {
      client.onStatus(({ state, sessionId }) => {
        if (state === 'closed') resolve();
        else this.setSession(sessionId);
      });
    });
    client.connect();
    this.registerName(client);
    const say = (doing: SampleActivity, detail?: string): void => {
      if (this.client === client && client.status.state !== 'closed') this.setActivity(doing, detail);
    };
    try {
      await Promise.race([this.spec.play(client, this.spec.name, say), closed]);
    } catch {
      // The members were unreachable, its znodes were deleted, or it was stopped.
    }
    await client.close();
  }

  /** Keeps an ephemeral znode with the client's name, so that users can identify its session. */
  private registerName(client: ZooKeeperClient): void {
    const { name, role } = this.spec;
    // This fails if the client is closed first, which is harmless.
    new Group(client, '/clients').join(name, Buffer.from(role)).catch(() => undefined);
  }

  private setSession(id: bigint | null): void {
    this.session = id === null ? null : formatSessionId(id);
    this.context.onChange();
  }

  private setActivity(doing: SampleActivity, detail: string | null = null): void {
    if (doing === 'connects') this.session = null;
    if (doing !== this.doing) this.since = Date.now();
    this.doing = doing;
    this.detail = detail;
    this.context.onChange();
  }
}
