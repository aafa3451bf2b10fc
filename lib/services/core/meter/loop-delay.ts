/** Tracks the event loop delay, during which the console cannot answer any request. */

/** The histogram of Node's monitor, in nanoseconds. */
export interface DelayHistogram {
  readonly count: number;
  readonly max: number;
  readonly percentile: (percentile: number) => number;
  readonly reset: () => void;
}

export const delayWindowMinutes = 10;

interface Minute {
  readonly p99Ms: number;
  readonly longestMs: number;
}

export class LoopDelay {
  /** Completed minutes, newest last. */
  private readonly minutes: Minute[] = [];

  /** The monitor's samples include its own interval, `resolutionMs`. Only the excess is delay. */
  constructor(
    private readonly histogram: DelayHistogram,
    private readonly resolutionMs: number,
  ) {}

  /** Call once a minute, so that a stall is recorded even without a reader, and expires in time. */
  endMinute(): void {
    this.minutes.push(this.current());
    if (this.minutes.length >= delayWindowMinutes) this.minutes.shift();
    this.histogram.reset();
  }

  /** The 99th percentile of the last minute or two, and the longest delay of the last ten. */
  read(): Minute {
    const now = this.current();
    return {
      p99Ms: Math.max(now.p99Ms, this.minutes.at(-1)?.p99Ms ?? 0),
      longestMs: Math.max(now.longestMs, ...this.minutes.map(({ longestMs }) => longestMs)),
    };
  }

  private current(): Minute {
    if (this.histogram.count === 0) return { p99Ms: 0, longestMs: 0 };
    const delay = (ns: number) => Math.max(0, Math.round((ns / 1e6 - this.resolutionMs) * 10) / 10);
    return { p99Ms: delay(this.histogram.percentile(99)), longestMs: delay(this.histogram.max) };
  }
}
