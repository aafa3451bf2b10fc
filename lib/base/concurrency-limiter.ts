/** Limits concurrency, with a bounded queue. */
export class ConcurrencyLimiter {
  private active = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly activeMax: number,
    private readonly waitingMax: number,
  ) {}

  /** Returns null if the queue is full. */
  async run<T>(work: () => Promise<T>): Promise<T | null> {
    if (this.active >= this.activeMax) {
      if (this.waiting.length >= this.waitingMax) return null;
      // A finishing task passes its slot on directly, so a new caller cannot jump the queue.
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    } else this.active += 1;
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next === undefined) this.active -= 1;
      else next();
    }
  }
}
