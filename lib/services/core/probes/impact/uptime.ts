import { z } from 'zod';
import type { AvailabilityFigure, Span } from '@/lib/api/availability';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import { coveredMs, type Episode, isOutage, unionOf } from './episodes';

/** Adds up the time that is known to have worked or failed, and the outages within it. Pure. */

const span = z.object({ from: z.number(), to: z.number() });

export const storedUptime = z.object({
  /** The observed time of the last hour, oldest first. */
  observed: z.array(span),
  /** The start of an hour, and its observed time and downtime in milliseconds. */
  hours: z.array(z.tuple([z.number(), z.number(), z.number()])),
  /** The time up to which `hours` has been summed. */
  summedTo: z.number(),
});
type StoredUptime = z.infer<typeof storedUptime>;

const windowMs = 7 * dayMs;
/** An outage is recognised some time after it began, so recent time is not added up yet. */
const settledMs = 5 * minuteMs;
/** Old hours are dropped by count and not by age, so that a clock that jumps ahead deletes nothing. */
const hoursKept = windowMs / hourMs + 24;
const spansKept = 500;

/** Returns the downtime within a range. Time that was not observed does not count. */
export function downMsIn(
  episodes: readonly Episode[],
  observed: readonly Span[],
  { from, to }: Span,
): number {
  return unionOf(episodes.filter(isOutage)).reduce(
    (sum, one) => sum + coveredMs(observed, { from: Math.max(from, one.from), to: Math.min(to, one.to) }),
    0,
  );
}

export class Uptime {
  observed: readonly Span[];
  private readonly hours: Map<number, readonly [observedMs: number, downMs: number]>;
  private summedTo: number;

  constructor({ observed, hours, summedTo }: StoredUptime = { observed: [], hours: [], summedTo: 0 }) {
    this.observed = observed;
    this.hours = new Map(hours.map(([at, ...sums]) => [at, sums]));
    this.summedTo = summedTo;
  }

  /** The latest time that has been recorded. */
  get end(): number {
    return Math.max(this.summedTo, this.observed.at(-1)?.to ?? 0);
  }

  add(added: Span): void {
    this.observed = unionOf([...this.observed, added]).slice(-spansKept);
  }

  /** Adds time that was unknown so far. Its hours may have been summed already. */
  addLate({ from, to }: Span, episodes: readonly Episode[]): void {
    this.sum({ from, to: Math.min(to, this.summedTo) }, episodes);
    this.add({ from, to });
  }

  private sum(span: Span, episodes: readonly Episode[]): void {
    for (let { from } = span; from < span.to;) {
      const hour = Math.floor(from / hourMs) * hourMs;
      const to = Math.min(span.to, hour + hourMs);
      const [observedMs, downMs] = this.hours.get(hour) ?? [0, 0];
      this.hours.set(hour, [observedMs + to - from, downMs + downMsIn(episodes, [span], { from, to })]);
      from = to;
    }
  }

  /** Adds the time older than `settledMs` to the hourly sums. `all` adds everything, for when the clock was set back. */
  sumUp(episodes: readonly Episode[], now: number, all = false): void {
    const until = all ? Infinity : now - settledMs;
    if (until - this.summedTo < minuteMs) return;
    for (const { from, to } of this.observed)
      this.sum({ from: Math.max(from, this.summedTo), to: Math.min(to, until) }, episodes);
    this.summedTo = all ? now : until;
    this.observed = all ? [] : this.observed.filter(({ to }) => now - to <= hourMs);
    for (const hour of [...this.hours.keys()].slice(0, -hoursKept)) this.hours.delete(hour);
  }

  /** The window begins at a full hour. */
  figure(episodes: readonly Episode[], now: number): AvailabilityFigure {
    const recent = { from: Math.max(this.summedTo, now - windowMs), to: now };
    let observedMs = coveredMs(this.observed, recent);
    let downMs = downMsIn(episodes, this.observed, recent);
    for (const [hour, sums] of this.hours) {
      if (hour < now - windowMs || hour > now) continue;
      observedMs += sums[0];
      downMs += sums[1];
    }
    const ratio = observedMs === 0 ? null : 1 - downMs / observedMs;
    return { ratio, observedMs: Math.round(observedMs), downMs: Math.round(downMs) };
  }

  toJSON(): StoredUptime {
    const hours = [...this.hours].map(([at, sums]): [number, number, number] => [
      at,
      sums[0],
      Math.round(sums[1]),
    ]);
    return { observed: [...this.observed], hours, summedTo: this.summedTo };
  }
}
