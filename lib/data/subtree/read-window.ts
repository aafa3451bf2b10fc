/**
 * Adapts the number of concurrent reads to the speed of the link. Values can have 1 MB each, and a read that times out
 * on a slow link is wasted.
 */

const firstSize = 8;
const sizeMax = 200;
/** The window doubles after a batch faster than `quickMs`, and halves after one slower than `slowMs`. */
const quickMs = 300;
const slowMs = 1_000;

export class ReadWindow {
  private size = firstSize;

  /** Returns the results in the order of the items. */
  async map<Item, Result>(items: readonly Item[], read: (item: Item) => Promise<Result>): Promise<Result[]> {
    const results: Result[] = [];
    while (results.length < items.length) {
      const batch = items.slice(results.length, results.length + this.size);
      const beganAt = performance.now();
      try {
        results.push(...(await Promise.all(batch.map(read))));
      } catch (error) {
        this.size = Math.max(1, Math.floor(this.size / 2));
        throw error;
      }
      this.resize(batch.length, performance.now() - beganAt);
    }
    return results;
  }

  private resize(count: number, tookMs: number): void {
    if (tookMs > slowMs) this.size = Math.max(1, Math.floor(this.size / 2));
    else if (tookMs < quickMs && count === this.size) this.size = Math.min(sizeMax, this.size * 2);
  }
}
