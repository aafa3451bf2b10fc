/** How late the event loop was: while it is, the console answers nobody. */

/** What Node's monitor counts, in nanoseconds. */
export interface DelayHistogram {
  readonly count: number;
  readonly max: number;
  readonly percentile: (percentile: number) => number;
  readonly reset: () => void;
}

export const minutesTold = 10;

interface Minute {
  readonly p99Ms: number;
  readonly longestMs: number;
}

export class LoopDelay {
  /** Those that are over, the newest last. */
  private readonly minutes: Minute[] = [];

  /** The monitor counts the wait between its own ticks in, which is `resolutionMs`; what is above that is delay. */
  constructor(
    private readonly histogram: DelayHistogram,
    private readonly resolutionMs: number,
  ) {}

  /** To be called once a minute, so that a stall is known although nobody looked, and forgotten in time. */
  endMinute(): void {
    this.minutes.push(this.present());
    if (this.minutes.length >= minutesTold) this.minutes.shift();
    this.histogram.reset();
  }

  /** The 99th percentile of the last minute or two, and the longest delay of the last ten. */
  read(): Minute {
    const now = this.present();
    return {
      p99Ms: Math.max(now.p99Ms, this.minutes.at(-1)?.p99Ms ?? 0),
      longestMs: Math.max(now.longestMs, ...this.minutes.map(({ longestMs }) => longestMs)),
    };
  }

  private present(): Minute {
    if (this.histogram.count === 0) return { p99Ms: 0, longestMs: 0 };
    const delay = (ns: number) => Math.max(0, Math.round((ns / 1e6 - this.resolutionMs) * 10) / 10);
    return { p99Ms: delay(this.histogram.percentile(99)), longestMs: delay(this.histogram.max) };
  }
}
