/** Lets a few at a time through, and a bounded number wait: checking a password keeps a thread busy. */
export class Turnstile {
  private inside = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(
    private readonly insideMax: number,
    private readonly waitingMax: number,
  ) {}

  /** Null where too many wait. */
  async pass<T>(work: () => Promise<T>): Promise<T | null> {
    if (this.inside >= this.insideMax) {
      if (this.waiting.length >= this.waitingMax) return null;
      // Whoever leaves hands over the place, so nobody who comes in between can take it.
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
