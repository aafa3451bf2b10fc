import type { CounterName } from '@/lib/api/measures';
import { isSwitchBetween, type ProbeReading } from './reading';

/** Computes values between consecutive readings of a member, as opposed to totals since its start. */

export interface Interval {
  readonly from: number;
  readonly to: number;
  readonly value: number;
}

/** Returns a counter's increase, or null after a restart or reset, or if the member does not report it. */
function growth(before: ProbeReading, after: ProbeReading, counter: CounterName): number | null {
  const was = before[counter];
  const is = after[counter];
  return was === null || is === null || is < was ? null : is - was;
}

/**
 * Applies `valueOf` to each pair of consecutive readings, and skips nulls. This is a plain loop for speed: with 30
 * clusters it scans thousands of readings every few seconds.
 */
export function intervalsBetween(
  readings: readonly ProbeReading[],
  valueOf: (before: ProbeReading, after: ProbeReading) => number | null,
): Interval[] {
  const found: Interval[] = [];
  for (let index = 1; index < readings.length; index += 1) {
    const before = readings[index - 1]!;
    const after = readings[index]!;
    const value = isSwitchBetween(before, after) ? null : valueOf(before, after);
    if (value !== null) found.push({ from: before.at, to: after.at, value });
  }
  return found;
}

export function growthOf(readings: readonly ProbeReading[], counter: CounterName): Interval[] {
  return intervalsBetween(readings, (before, after) => growth(before, after, counter));
}

/** Returns the average per interval, such as the time of a log write. Idle intervals are omitted. */
export function averagesOf(
  readings: readonly ProbeReading[],
  sum: CounterName,
  count: CounterName,
): Interval[] {
  return intervalsBetween(readings, (before, after) => {
    const times = growth(before, after, count);
    if (times === null || times === 0) return null;
    const total = growth(before, after, sum);
    return total === null ? null : total / times;
  });
}

/** A condition that lasted less than this is not reported. */
const sustainedMinMs = 8_000;

export interface OngoingCondition {
  readonly since: number;
  readonly value: number;
}

/** A condition is recurring if it occurred this often in the last minute. A longer gap starts a new series. */
const occurrencesMin = 3;
const gapMaxMs = 60_000;
/** A condition has ended once it has been absent for longer than its recent gaps. */
const quietMs = { least: 10_000, more: 5_000 };

/** Whether a condition that held in these intervals has ended. `readAt` is the time of the last reading. */
function isOver(bad: readonly Interval[], readAt: number): boolean {
  const last = bad.slice(-occurrencesMin - 1);
  const longest = Math.max(0, ...last.slice(1).map(({ to }, index) => to - last[index]!.to));
  const quiet = Math.min(gapMaxMs, Math.max(quietMs.least, longest + quietMs.more));
  return readAt - last.at(-1)!.to > quiet;
}

/** Returns since when a condition has kept recurring, such as a process that stalls every second, or null. */
export function recurringCondition(
  intervals: readonly Interval[],
  isBad: (value: number) => boolean,
  readAt: number,
  minCount = occurrencesMin,
): OngoingCondition | null {
  const bad = intervals.filter(({ value }) => isBad(value));
  if (bad.filter(({ to }) => readAt - to <= gapMaxMs).length < minCount || isOver(bad, readAt)) return null;
  const start = bad.findLastIndex(({ to }, index) => index > 0 && to - bad[index - 1]!.to > gapMaxMs);
  return {
    since: bad[Math.max(0, start)]!.from,
    value: Math.max(...bad.slice(-occurrencesMin).map(({ value }) => value)),
  };
}

/** Returns since when a condition has held continuously, or null if it does not hold or has only just begun. */
export function sustainedCondition(
  intervals: readonly Interval[],
  isBad: (value: number) => boolean,
  readAt: number,
): OngoingCondition | null {
  const last = intervals.at(-1);
  if (last === undefined || !isBad(last.value)) return null;
  const start = intervals.findLastIndex(({ value }) => !isBad(value)) + 1;
  const since = intervals[start]!.from;
  if (last.to - since < sustainedMinMs || isOver(intervals.slice(start), readAt)) return null;
  return { since, value: last.value };
}
