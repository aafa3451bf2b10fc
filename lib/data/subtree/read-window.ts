/**
 * How many values are read side by side: as many as the link carries in time. Values may have 1 MB each, and what a slow link has
 * not brought when the request's time is over was read for nothing.
 */

const firstSize = 8;
const sizeMax = 200;
/** Quicker than this, and twice as many are read next time; slower than the other, and half as many. */
const quickMs = 300;
const slowMs = 1_000;

export class ReadWindow {
  private size = firstSize;

  /** The results in the order of the items. */
  async map<Item, Result>(items: readonly Item[], read: (item: Item) => Promise<Result>): Promise<Result[]> {
    const results: Result[] = [];
    while (results.length < items.length) {
      const some = items.slice(results.length, results.length + this.size);
      const beganAt = performance.now();
      try {
        results.push(...(await Promise.all(some.map(read))));
      } catch (error) {
        this.size = Math.max(1, Math.floor(this.size / 2));
        throw error;
      }
      this.settle(some.length, performance.now() - beganAt);
    }
    return results;
  }

  private settle(count: number, tookMs: number): void {
    if (tookMs > slowMs) this.size = Math.max(1, Math.floor(this.size / 2));
    else if (tookMs < quickMs && count === this.size) this.size = Math.min(sizeMax, this.size * 2);
  }
}
