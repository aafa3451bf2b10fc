import { dayMs } from './duration';

/**
 * Converts between instants and the wall-clock time of a time zone. A wall-clock time is represented as the epoch
 * milliseconds that it would have in UTC, so that it supports arithmetic.
 */
export class ZoneTime {
  private readonly format: Intl.DateTimeFormat;

  constructor(timeZone: string) {
    this.format = new Intl.DateTimeFormat('en-US', {
      timeZone,
      calendar: 'gregory',
      numberingSystem: 'latn',
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    });
  }

  clockAt(instant: number): number {
    const parts = new Map(this.format.formatToParts(instant).map(({ type, value }) => [type, Number(value)]));
    const part = (type: Intl.DateTimeFormatPartTypes): number => parts.get(type) ?? 0;
    const seconds = Date.UTC(
      part('year'),
      part('month') - 1,
      part('day'),
      part('hour'),
      part('minute'),
      part('second'),
    );
    return seconds + (((instant % 1_000) + 1_000) % 1_000);
  }

  /** Returns the first instant at which the wall clock is at or past this time. */
  instantOf(clock: number): number {
    // No zone is more than a day from UTC, or shifts its clocks by more.
    let before = clock - dayMs;
    let from = clock + dayMs;
    // The wall clock is before the target at `before`, and at or past it at `from`. In between, it may go back once.
    const offsets = [before, from].map((instant) => this.clockAt(instant) - instant);
    for (const offset of [Math.max(...offsets), Math.min(...offsets)])
      if (this.clockAt(clock - offset) === clock) return clock - offset;
    while (from - before > 1) {
      const middle = Math.floor((before + from) / 2);
      if (this.clockAt(middle) < clock) before = middle;
      else from = middle;
    }
    return from;
  }
}
