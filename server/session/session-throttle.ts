/**
 * Rate-limits new and reconnecting sessions (Apache's BlueThrottle) with a token bucket. Unless `freezeTimeMs` is −1,
 * it also drops handshakes at random. That probability grows while the bucket is empty, and shrinks once the bucket is
 * full enough.
 */
export interface SessionThrottleSettings {
  /** Size of the bucket; 0 turns the throttle off. */
  readonly tokens: number;
  /** This many tokens are added every `fillTimeMs`. */
  readonly fillCount: number;
  readonly fillTimeMs: number;
  /** The minimum time between changes of the drop probability. −1 disables random drops. */
  readonly freezeTimeMs: number;
  readonly dropIncrease: number;
  readonly dropDecrease: number;
  /** The drop probability shrinks while at most this fraction of the bucket is used. */
  readonly decreaseRatio: number;
  /** The tokens that a handshake costs, by request type. */
  readonly costs: Readonly<Record<SessionRequest, number>>;
}

export type SessionRequest = 'global' | 'local' | 'renewed';

export class SessionThrottle {
  private tokens: number;
  private filledMs: number;
  private frozenMs: number;
  /** The drop probability, 0 to 1. */
  dropShare = 0;

  constructor(
    private readonly settings: SessionThrottleSettings,
    nowMs: number,
    /** Returns a number in [0, 1). */
    private readonly random: () => number,
  ) {
    this.tokens = settings.tokens;
    this.filledMs = this.frozenMs = nowMs;
  }

  /** The number of tokens missing from the bucket. */
  get deficit(): number {
    return this.settings.tokens - this.tokens;
  }

  admits(request: SessionRequest, nowMs: number): boolean {
    const { tokens: size, fillCount, fillTimeMs, freezeTimeMs, costs } = this.settings;
    if (size === 0) return true;
    const passedMs = nowMs - this.filledMs;
    if (passedMs > fillTimeMs) {
      this.tokens = Math.min(this.tokens + Math.floor((passedMs * fillCount) / fillTimeMs), size);
      this.filledMs = nowMs;
    }
    if (freezeTimeMs !== -1 && this.isDropped(nowMs)) return false;
    const cost = costs[request];
    if (this.tokens < cost) return false;
    this.tokens -= cost;
    return true;
  }

  private isDropped(nowMs: number): boolean {
    const { tokens: size, freezeTimeMs, dropIncrease, dropDecrease, decreaseRatio } = this.settings;
    if (nowMs - this.frozenMs > freezeTimeMs) {
      if (this.tokens === 0) this.dropShare = Math.min(this.dropShare + dropIncrease, 1);
      else if (this.deficit <= Math.round(size * decreaseRatio))
        this.dropShare = Math.max(this.dropShare - dropDecrease, 0);
      this.frozenMs = nowMs;
    }
    return this.random() < this.dropShare;
  }
}
