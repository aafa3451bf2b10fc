/** A point in time on both the monotonic clock and the wall clock. */
export interface Moment {
  readonly steadyMs: number;
  readonly wallMs: number;
}

export const presentMoment = (): Moment => ({ steadyMs: performance.now(), wallMs: Date.now() });

/** Uses the larger difference: the monotonic clock stops during suspend, and the wall clock may be set back. */
export const elapsedMs = (since: Moment): number =>
  Math.max(performance.now() - since.steadyMs, Date.now() - since.wallMs);

/**
 * The time for which a session is guaranteed to stay alive. Members count the session timeout from the last message
 * that they received, which is no earlier than the time at which the client sent the last answered message.
 */
export class Lease {
  private provenAt: Moment | null = null;
  private timeoutMs = 0;

  begin(sentAt: Moment, timeoutMs: number): void {
    this.provenAt = sentAt;
    this.timeoutMs = timeoutMs;
  }

  /** Extends the lease after a reply to a message that was sent at `sentAt`. */
  renew(sentAt: Moment): void {
    if (this.provenAt !== null && sentAt.steadyMs > this.provenAt.steadyMs) this.provenAt = sentAt;
  }

  end(): void {
    this.provenAt = null;
  }

  /** 0 if there is no session, or if it may have expired. */
  get leftMs(): number {
    return this.provenAt === null ? 0 : Math.max(0, this.timeoutMs - elapsedMs(this.provenAt));
  }
}
