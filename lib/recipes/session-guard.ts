import type { ZooKeeperClient } from '@/lib/client/client';
import { callSafely } from '@/lib/client/listeners';

/** The session, or a lock or claim that it held, is lost or may be lost. */
export class SessionLost extends Error {
  override readonly name = 'SessionLost';
}

/**
 * - `certain`: the session is connected.
 * - `suspended`: the connection is lost, but the session has not expired yet.
 * - `lost`: another client may have taken over. This state is final.
 */
export type Hold = 'certain' | 'suspended' | 'lost';

/** The safety margin, as a share of the session timeout. It lets the holder stop before the session can expire. */
const marginShare = 0.1;

/**
 * Reports when a session can no longer be relied on, so that another client may take its locks, names or leadership.
 * This happens a tenth of the session timeout before the earliest possible expiry, counted from the last message that
 * the members certainly received.
 */
export class SessionGuard implements Disposable {
  readonly sessionId: bigint | null;
  private readonly controller = new AbortController();
  private readonly listeners = new Set<(hold: Hold) => void>();
  private readonly marginMs: number;
  private timer: NodeJS.Timeout | null = null;
  private current: Hold = 'certain';
  private hasEnded = false;
  private readonly cleanups: (() => void)[];

  constructor(private readonly client: ZooKeeperClient) {
    const { sessionId, timeoutMs } = client.status;
    this.sessionId = sessionId;
    this.marginMs = (timeoutMs ?? 0) * marginShare;
    this.cleanups = [
      client.subscriptions.on('attached', ({ newSession }) => {
        if (newSession) this.lose('the session expired');
      }),
      client.subscriptions.on('status', (status) => {
        if (status.state === 'closed') this.lose('the session was closed');
        else if (status.sessionId !== sessionId) this.lose('the session expired');
        else this.setHold(status.state === 'connected' ? 'certain' : 'suspended');
      }),
      client.subscriptions.on('overdue', () => this.checkExpiry()),
    ];
    const { state } = client.status;
    if (state === 'closed') this.lose('the session was closed');
    else {
      if (state !== 'connected') this.setHold('suspended');
      this.checkExpiry();
    }
  }

  /** Aborted with a SessionLost error when the session is lost, or may be lost. */
  get lost(): AbortSignal {
    return this.controller.signal;
  }

  /** The current state. It is also `lost` after `end()`. */
  get hold(): Hold {
    // After the process was paused, this may be read before any timer fires.
    if (!this.hasEnded && this.certainForMs <= 0) this.checkExpiry();
    return this.hasEnded ? 'lost' : this.current;
  }

  get isOver(): boolean {
    return this.hasEnded;
  }

  /**
   * How long the hold is guaranteed, or 0 if it is lost or ended. Correct even immediately after the process was
   * paused, before any timer fires.
   */
  get certainForMs(): number {
    return this.hasEnded ? 0 : Math.max(0, this.client.certainForMs - this.marginMs);
  }

  onHold(listener: (hold: Hold) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Calls the listener when the guard ends, including by a loss. */
  onEnd(listener: () => void): void {
    this.cleanups.push(listener);
  }

  /** Stops guarding the session. */
  end(): void {
    this.hasEnded = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    for (const off of this.cleanups.splice(0)) off();
  }

  [Symbol.dispose](): void {
    this.end();
  }

  /** Reports a loss. Also used if the session is alive, but its lock or claim was taken away. */
  lose(why: string): void {
    if (this.hasEnded) return;
    this.end();
    this.setHold('lost');
    this.controller.abort(new SessionLost(why));
  }

  private setHold(hold: Hold): void {
    if (this.current === hold || this.current === 'lost') return;
    this.current = hold;
    for (const listener of this.listeners) callSafely(listener, [hold], this.client.report);
  }

  /** Replies extend the lease while the timer runs, so the timer checks again when it fires. */
  private checkExpiry(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    const leftMs = this.certainForMs;
    if (leftMs <= 0) return this.lose('no member replied in time, so the session may have expired');
    this.timer = setTimeout(() => this.checkExpiry(), Math.ceil(leftMs));
  }
}
