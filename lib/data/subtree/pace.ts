/** A limit on requests per second, shared by all jobs on a cluster. The clock is injected. */
export interface PaceClock {
  readonly now: () => number;
  readonly sleep: (ms: number) => Promise<void>;
}

/** Timers are not precise enough for shorter waits, so these are added to a later one. */
const waitMinMs = 4;

const realClock: PaceClock = {
  now: () => performance.now(),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};

export class Pacer {
  private freeAt = 0;

  constructor(
    private readonly perSecond: number | (() => number),
    private readonly clock: PaceClock = realClock,
  ) {}

  /** Resolves when `count` more requests may be sent. */
  async wait(count: number): Promise<void> {
    const now = this.clock.now();
    const start = Math.max(now, this.freeAt);
    const perSecond = typeof this.perSecond === 'number' ? this.perSecond : this.perSecond();
    this.freeAt = start + (count * 1_000) / perSecond;
    if (start - now >= waitMinMs) await this.clock.sleep(start - now);
  }
}
