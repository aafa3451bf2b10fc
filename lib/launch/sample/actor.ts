import net from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { LivingActivity, LivingActor } from '@/lib/api/living';
import type { ConnectionString } from '@/lib/base/connection-string';
import { ZooKeeperClient } from '@/lib/client/client';
import { formatSessionId } from '@/lib/protocol/session-id';
import { Group } from '@/lib/recipes/membership';
import type { Part } from './cast';

/** One client of the sample: a session of its own, and its role, which begins anew whenever it ends. */

/** Short, so that one sees what happens when a client dies; not shorter, because members count in ticks of 2 s. */
const sessionTimeoutMs = 5_000;
/** After a crash: its session has expired by then. */
const returnsAfterMs = 10_000;
const repeatsAfterMs = 1_000;

export interface Surroundings {
  /** Its chroot is where the clients live: they cannot make or change anything outside. */
  readonly connection: ConnectionString;
  readonly onChange: () => void;
  /** Makes what a role needs where somebody deleted it. */
  readonly restore: () => Promise<void>;
}

export class Actor {
  private session: string | null = null;
  private doing: LivingActivity = 'connects';
  private detail: string | null = null;
  private since = Date.now();
  private client: ZooKeeperClient | null = null;
  private socket: net.Socket | null = null;
  private isEnding = false;

  constructor(
    private readonly part: Part,
    private readonly around: Surroundings,
  ) {}

  view(): LivingActor {
    const { name, role, recipe, path } = this.part;
    const { session, doing, detail, since } = this;
    return { name, role, recipe, path: this.around.connection.chroot + path, session, doing, detail, since };
  }

  /** Plays until `end`. */
  async live(): Promise<void> {
    while (!this.isEnding) {
      await this.playOnce();
      if (this.isEnding) return;
      await pause(this.doing === 'crashed' ? returnsAfterMs : repeatsAfterMs);
      await this.around.restore();
    }
  }

  /** Cuts its connection for good without closing the session, as a process that dies. It starts again later. */
  crash(): void {
    if (this.client === null || this.doing === 'crashed') return;
    this.tell('crashed');
    this.socket?.destroy();
    // The connection is gone, so the members do not hear of this.
    void this.client.close();
  }

  /** Closes its session. */
  async end(): Promise<void> {
    this.isEnding = true;
    await this.client?.close();
  }

  private async playOnce(): Promise<void> {
    const client = new ZooKeeperClient({
      connection: this.around.connection,
      sessionTimeoutMs,
      dial: ({ host, port }) => (this.socket = net.connect(port, host)),
      // A role that fails begins anew; there is nobody to tell.
      onListenerFault: () => undefined,
    });
    this.client = client;
    this.tell('connects');
    // Its role may be in the middle of a pause, and hears of this only after that.
    const closed = new Promise<void>((resolve) => {
      client.onStatus(({ state, sessionId }) => {
        if (state === 'closed') resolve();
        else this.sessionIs(sessionId);
      });
    });
    client.connect();
    this.signIn(client);
    const say = (doing: LivingActivity, detail?: string): void => {
      if (this.client === client && client.status.state !== 'closed') this.tell(doing, detail);
    };
    try {
      await Promise.race([this.part.play(client, this.part.name, say), closed]);
    } catch {
      // The members were away, somebody deleted its znodes, or it was ended.
    }
    await client.close();
  }

  /** Keeps an ephemeral znode with its name, so that those who look at its session see whose it is. */
  private signIn(client: ZooKeeperClient): void {
    const { name, role } = this.part;
    // One that is closed before that has nothing to say.
    new Group(client, '/clients').join(name, Buffer.from(role)).catch(() => undefined);
  }

  private sessionIs(id: bigint | null): void {
    this.session = id === null ? null : formatSessionId(id);
    this.around.onChange();
  }

  private tell(doing: LivingActivity, detail: string | null = null): void {
    if (doing === 'connects') this.session = null;
    if (doing !== this.doing) this.since = Date.now();
    this.doing = doing;
    this.detail = detail;
    this.around.onChange();
  }
}
