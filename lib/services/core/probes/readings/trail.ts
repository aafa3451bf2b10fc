import { isShared, type ProbeReading } from './reading';
import { ensembleReading } from '../shared-address/shared-facts';

const keptMs = 900_000;
/** Members are probed more often while a page is open. Readings closer together than this are thinned out. */
const apartMs = 4_000;

export class Trail {
  private readings: ProbeReading[] = [];

  add(read: ProbeReading): void {
    // The figures of different members must not be compared.
    const reading = isShared(read) ? ensembleReading(read) : read;
    const wasShared = isShared(this.readings.at(-1) ?? read);
    if (isShared(read) && !wasShared)
      this.readings = this.readings.map((one) => ensembleReading({ ...one, sharedAt: read.sharedAt }));
    else if (wasShared && !isShared(read)) this.readings = [];
    // The clock was set back, and the rules rely on the order of time.
    if (reading.at < (this.readings.at(-1)?.at ?? 0) - apartMs) this.readings = [];
    const before = this.readings.at(-2);
    // Always keep the newest reading. Drop the previous one if it is too close to its own predecessor.
    if (before !== undefined && this.readings.at(-1)!.at - before.at < apartMs) this.readings.pop();
    this.readings.push(reading);
    const first = this.readings.findIndex(({ at }) => reading.at - at <= keptMs);
    if (first > 0) this.readings = this.readings.slice(first);
  }

  list(): readonly ProbeReading[] {
    return this.readings;
  }
}
