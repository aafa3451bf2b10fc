import type { CounterName } from '@/lib/api/measures';
import type { Reading } from './reading';

/** What happened between two readings of a member, and not since it started. Pure. */

export interface Interval {
  readonly from: number;
  readonly to: number;
  readonly value: number;
}

/** By how much a counter grew; null across a restart or a reset, and where a member does not tell it. */
function growth(before: Reading, after: Reading, counter: CounterName): number | null {
  const [was, is] = [before[counter], after[counter]];
  return was === null || is === null || is < was ? null : is - was;
}

/**
 * What each two readings that follow each other have between them, where that is known. A plain loop: 30 clusters look through
 * some thousand readings every few seconds.
 */
export function between(
  readings: readonly Reading[],
  valueOf: (before: Reading, after: Reading) => number | null,
): Interval[] {
  const found: Interval[] = [];
  for (let index = 1; index < readings.length; index += 1) {
    const [before, after] = [readings[index - 1]!, readings[index]!];
    const value = valueOf(before, after);
    if (value !== null) found.push({ from: before.at, to: after.at, value });
  }
  return found;
}

export function growthOf(readings: readonly Reading[], counter: CounterName): Interval[] {
  return between(readings, (before, after) => growth(before, after, counter));
}

/** The average of what was counted within each interval, such as the time of a log write; idle intervals have none. */
export function averagesOf(readings: readonly Reading[], sum: CounterName, count: CounterName): Interval[] {
  return between(readings, (before, after) => {
    const times = growth(before, after, count);
    if (times === null || times === 0) return null;
    const total = growth(before, after, sum);
    return total === null ? null : total / times;
  });
}

/** A condition that held for less than this is no news. */
const lastsMs = 8_000;

export interface Lasting {
  readonly since: number;
  readonly value: number;
}

/** What happens again and again: so often within the last minute, and never longer apart than that. */
const oftenLeast = 3;
const apartMostMs = 60_000;
/** Once it is quiet for longer than before, it is over. */
const quietMs = { least: 10_000, more: 5_000 };

/** Whether something is over that was last seen in these intervals. `readAt` is the time of the last reading. */
function isOver(wrong: readonly Interval[], readAt: number): boolean {
  const last = wrong.slice(-oftenLeast - 1);
  const longest = Math.max(0, ...last.slice(1).map(({ to }, index) => to - last[index]!.to));
  const quiet = Math.min(apartMostMs, Math.max(quietMs.least, longest + quietMs.more));
  return readAt - last.at(-1)!.to > quiet;
}

/** Since when a condition keeps coming back, such as a process that hangs every second; null where it does not. */
export function recurring(
  intervals: readonly Interval[],
  isWrong: (value: number) => boolean,
  readAt: number,
  least = oftenLeast,
): Lasting | null {
  const wrong = intervals.filter(({ value }) => isWrong(value));
  if (wrong.filter(({ to }) => readAt - to <= apartMostMs).length < least || isOver(wrong, readAt))
    return null;
  const start = wrong.findLastIndex(({ to }, index) => index > 0 && to - wrong[index - 1]!.to > apartMostMs);
  return {
    since: wrong[Math.max(0, start)]!.from,
    value: Math.max(...wrong.slice(-oftenLeast).map(({ value }) => value)),
  };
}

/** Since when a condition holds without a break until now; null where it does not, or only just began. */
export function lasting(
  intervals: readonly Interval[],
  isWrong: (value: number) => boolean,
  readAt: number,
): Lasting | null {
  const last = intervals.at(-1);
  if (last === undefined || !isWrong(last.value)) return null;
  const start = intervals.findLastIndex(({ value }) => !isWrong(value)) + 1;
  const since = intervals[start]!.from;
  if (last.to - since < lastsMs || isOver(intervals.slice(start), readAt)) return null;
  return { since, value: last.value };
}
