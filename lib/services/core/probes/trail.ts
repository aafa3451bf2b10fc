import type { Reading } from './reading';

/** The last minutes of a member's readings. They show what changes. */

const keptMs = 900_000;
/** Members are read more often while somebody looks; so many readings say no more. */
const apartMs = 4_000;

export class Trail {
  private readings: Reading[] = [];

  add(reading: Reading): void {
    const before = this.readings.at(-2);
    // The newest always stands at the end; the one before it goes where it is too near its own predecessor.
    if (before !== undefined && this.readings.at(-1)!.at - before.at < apartMs) this.readings.pop();
    this.readings.push(reading);
    const first = this.readings.findIndex(({ at }) => reading.at - at <= keptMs);
    if (first > 0) this.readings = this.readings.slice(first);
  }

  list(): readonly Reading[] {
    return this.readings;
  }
}
