/** Limits concurrency, with a bounded queue. Each password check occupies a thread. */
export class ConcurrencyLimiter {
  private inside = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly insideMax: number,
    private readonly waitingMax: number,
  ) {}

  /** Returns null if the queue is full. */
  async pass<T>(work: () => Promise<T>): Promise<T | null> {
    if (this.inside >= this.insideMax) {
      if (this.waiting.length >= this.waitingMax) return null;
      // A finishing task passes its slot on directly, so a new caller cannot jump the queue.
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    } else this.inside += 1;
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next === undefined) this.inside -= 1;
      else next();
    }
  }
}
