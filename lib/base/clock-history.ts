import { dayMs, minuteMs } from './duration';

/**
 * Decides which times are safe for deleting by age, when the machine's clock may be wrong. A jump ahead looks the same as downtime or
 * sleep, so none of them counts until the clock has kept its new time for a day of running. Until then, retention continues from the
 * earlier time at normal speed. Running time is counted in timer ticks, which no change of the clock affects.
 */

export const clockTickMs = 5 * minuteMs;
const ticksPerDay = dayMs / clockTickMs;
/** The earliest readings are ignored, so that a clock that was behind for up to an hour does not suspend retention for a day. */
const ignoredReadings = 12;
const readingsKept = ticksPerDay + ignoredReadings;

/** Clocks are adjusted by small amounts all the time, and those of two machines differ. */
const toleratedMs = 2 * clockTickMs;

/** Whether a stored time cannot be compared with `now`, because the clock was ahead then, or is behind now. */
export const isInFuture = (at: number, now: number): boolean => at > now + toleratedMs;

/** Returns the time after which stored times come from a clock that was ahead. While the clock is behind `settledMs`, none does. */
export const futureAfter = (now: number, settledMs: number): number =>
  isInFuture(settledMs, now) ? Number.MAX_SAFE_INTEGER : now + toleratedMs;

export class ClockHistory {
  /** What each recent reading of the clock predicts for the next tick, oldest first. */
  private predictions: number[];
  private limit = 0;
  private highest = { at: 0, ticks: 0 };

  /** `stored` is an earlier `toJSON()`, or one time that has certainly passed. */
  constructor(stored: readonly number[]) {
    const known = stored.slice(-readingsKept);
    this.predictions = [
      ...Array<number>(readingsKept - known.length).fill(known[0]! + clockTickMs),
      ...known,
    ];
    this.summarize();
  }

  /** Call this after every `clockTickMs` of running time. */
  tick(now: number): void {
    this.predictions = [...this.predictions.slice(1), now].map((at) => at + clockTickMs);
    this.highest.ticks += 1;
    if (this.highest.ticks > ticksPerDay) this.highest.at = 0;
    this.summarize();
  }

  private summarize(): void {
    const sorted = [...this.predictions].sort((a, b) => a - b);
    this.limit = sorted[ignoredReadings]!;
    this.latest(sorted.at(-1)! - clockTickMs);
  }

  /** The time that the next tick will have if all recent changes of the clock were wrong. */
  get settledMs(): number {
    return this.limit;
  }

  /** Returns a time that has passed, give or take one tick. It is never after `now`. */
  earliest(now: number): number {
    this.latest(now);
    return Math.min(now, this.limit);
  }

  /** Returns the latest time that the clock has shown recently. Only rows after it are certainly from a clock that was ahead. */
  latest(now: number): number {
    if (now >= this.highest.at) this.highest = { at: now, ticks: 0 };
    return this.highest.at;
  }

  toJSON(): readonly number[] {
    return this.predictions;
  }
}
