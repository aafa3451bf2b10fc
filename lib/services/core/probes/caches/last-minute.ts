const seconds = 60;

/** Counts the events of the last minute in one-second buckets, so its memory is constant. */
export class LastMinute {
  private readonly counts = new Array<number>(seconds).fill(0);
  private second = 0;

  add(now: number): void {
    this.advance(now);
    this.counts[this.second % seconds]! += 1;
  }

  total(now: number): number {
    this.advance(now);
    return this.counts.reduce((sum, count) => sum + count, 0);
  }

  /** Clears expired buckets, or all of them if the clock went backwards. */
  private advance(now: number): void {
    const second = Math.floor(now / 1_000);
    const passed = second < this.second ? seconds : Math.min(seconds, second - this.second);
    for (let back = 0; back < passed; back += 1) this.counts[(second - back) % seconds] = 0;
    this.second = second;
  }
}
