import type { MetricsResponse } from '@/lib/api/metrics';
import { dayMs, hourMs, minuteMs, secondMs } from '@/lib/base/duration';
import { formatClock, type Zone } from '@/lib/base/format';

/** Pure functions that turn stored metrics into chart data. A gap (null) always stays a gap. */

/** `number` is for values whose unit is unknown. */
export type Unit = 'ms' | 'perSecond' | 'msPerSecond' | 'count' | 'bytes' | 'number';
export type Values = readonly (number | null)[];

export const hasValue = (values: Values | undefined): boolean =>
  values?.some((value) => value !== null) ?? false;

/** Returns the member that led at a time, or null if none did or it is unknown. */
export function leaderAt({ leaders = [] }: Pick<MetricsResponse, 'leaders'>, at: number): string | null {
  return leaders.find(({ from, to }) => at >= from && at <= (to ?? Infinity))?.member ?? null;
}

export interface PlotLine {
  readonly label: string;
  readonly color: string;
  readonly dash?: string | undefined;
  readonly values: Values;
  readonly band?: readonly [low: Values, high: Values] | undefined;
  /** Whether each value is the console's probe, in a chart of the members' own means. */
  readonly isProbe?: readonly boolean[] | undefined;
  /** A member's second line, which the chart's figure leaves out. */
  readonly isSecond?: boolean;
  /** Shades the area below the line. */
  readonly isFilled?: boolean;
}

/** A chart point: the time `t`, each line's value as `l<index>`, its band as a pair in `b<index>`, and `p<index>` for a probe. */
export type ChartRow = { readonly t: number } & Readonly<Record<string, number | null | [number, number]>>;

export function lineKey(line: number): string {
  return `l${line}`;
}
export function probeKey(line: number): string {
  return `p${line}`;
}
export function bandKey(line: number): string {
  return `b${line}`;
}

export function chartRows(
  times: readonly number[],
  lines: readonly Pick<PlotLine, 'values' | 'band' | 'isProbe'>[],
): ChartRow[] {
  return times.map((t, at) => {
    const row: Record<string, number | null | [number, number]> = { t };
    lines.forEach(({ values, band, isProbe }, index) => {
      row[lineKey(index)] = values[at] ?? null;
      if (isProbe?.[at] === true) row[probeKey(index)] = 1;
      if (band === undefined) return;
      const low = band[0][at] ?? null;
      const high = band[1][at] ?? null;
      row[bandKey(index)] = low === null || high === null ? null : [low, high];
    });
    return row as ChartRow;
  });
}

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

/** The shortest range in which a new cluster's first seconds are drawn. */
const earlyRangeMs = 5 * secondMs;

/** Returns the range to draw. It starts at the first value if the history begins within the range. */
export function drawnRange(metrics: MetricsResponse): TimeRange {
  const { from, to, oldest, stepMs, times, members, hasEarlySamples = false } = metrics;
  if (oldest !== null && oldest < from) return { from, to };
  const all = members.flatMap(({ series }) => Object.values(series));
  const first = times.find((_, index) => all.some((values) => values[index] !== null)) ?? from;
  return { from: first, to: Math.max(to, first + (hasEarlySamples ? earlyRangeMs : stepMs)) };
}

/** Returns the time that is nearer to a point than to its neighbours, and at most half a step away. */
export function reachOf(times: readonly number[], index: number, stepMs: number): TimeRange {
  const at = times[index]!;
  const middle = (other: number | undefined) => (other === undefined ? null : (at + other) / 2);
  return {
    from: Math.max(at - stepMs / 2, middle(times[index - 1]) ?? -Infinity),
    to: Math.min(at + stepMs / 2, middle(times[index + 1]) ?? Infinity),
  };
}

/** Returns the points with a gap on both sides, which a line cannot show. */
export function lonePoints(
  rows: readonly ChartRow[],
  key: string,
): { readonly t: number; readonly value: number }[] {
  return rows.flatMap((row, index) => {
    const value = row[key];
    const isJoined = [rows[index - 1], rows[index + 1]].some((other) => typeof other?.[key] === 'number');
    return typeof value !== 'number' || isJoined ? [] : [{ t: row.t, value }];
  });
}

const latestPointsMax = 3;

/** Returns the newest value if it is among the last few points. Older values do not count as current. */
export function latestValue(values: readonly (number | null)[] | undefined): number | null {
  return values?.slice(-latestPointsMax).findLast((value) => value !== null) ?? null;
}

/** Returns the value of the point nearest to a time, or the latest for null. A gap, or a time well outside the points, has none. */
export function valueAt(
  times: readonly number[],
  values: Values | undefined,
  at: number | null,
): number | null {
  return at === null ? latestValue(values) : (values?.[pointIndex(times, at) ?? -1] ?? null);
}

export const lastIndexOf = (values: Values): number => values.findLastIndex((value) => value !== null);

/** A line does not bridge more steps than this. */
export const bridgedStepsMax = 2.5;

/** Appends a reading of the time `at` after the point `last`. `extend` gives a line of these times its new end. */
export function withNewPoint(
  { times, stepMs }: Pick<MetricsResponse, 'times' | 'stepMs'>,
  last: number,
  at: number,
): { times: number[]; extend: (values: Values, end: number | null) => Values } {
  const lastAt = times[last] ?? -Infinity;
  const gap = last !== -1 && at - lastAt > bridgedStepsMax * stepMs ? [lastAt + stepMs] : [];
  const kept = [...times.slice(0, last + 1), ...gap];
  return {
    times: [...kept, Math.max(at, lastAt + 1)],
    extend: (values, end) => [...kept.map((_, index) => values[index] ?? null), end],
  };
}

/** Returns the sum or the highest of the values, or null if there are none. */
export function totalOf(known: readonly number[], isSummed: boolean): number | null {
  if (known.length === 0) return null;
  return isSummed ? known.reduce((sum, value) => sum + value, 0) : Math.max(...known);
}

export interface Figure {
  readonly value: number | null;
  /** The number of lines that have a value. */
  readonly reporting: number;
}

/** Returns the sum or the maximum of several lines at a time. A sum never mixes values from different points. */
export function figureOf(
  times: readonly number[],
  lines: readonly Pick<PlotLine, 'values'>[],
  at: number | null,
  isSummed = false,
): Figure {
  const newest = times
    .slice(-latestPointsMax)
    .findLast((time) => lines.some(({ values }) => valueAt(times, values, time) !== null));
  const time = at ?? (isSummed ? (newest ?? null) : null);
  const known = lines.flatMap(({ values }) => valueAt(times, values, time) ?? []);
  return { value: totalOf(known, isSummed), reporting: known.length };
}

/** Like `nearestIndex`, but the first and last point reach only one step beyond their time. */
export function pointIndex(times: readonly number[], at: number): number | null {
  const [first = 0, second = first, beforeLast = first, last = first] = [0, 1, -2, -1].map((index) =>
    times.at(index),
  );
  return at < first - (second - first) || at > last + (last - beforeLast) ? null : nearestIndex(times, at);
}

/** Finds the index of the point nearest to a time by binary search. Returns null if there are no points. */
export function nearestIndex(times: readonly number[], at: number): number | null {
  if (times.length === 0) return null;
  let low = 0;
  let high = times.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle]! < at) low = middle + 1;
    else high = middle;
  }
  const before = times[low - 1];
  return before !== undefined && at - before <= times[low]! - at ? low - 1 : low;
}

/** A chart is about 300 px wide, so marks that are closer than 1/150 of the range would touch. */
const marksMax = 150;
const tickSteps = [
  ...[secondMs, minuteMs].flatMap((unit) => [1, 2, 5, 10, 15, 30].map((count) => count * unit)),
  ...[1, 2, 3, 6, 12].map((hours) => hours * hourMs),
  ...[1, 2, 7, 14].map((days) => days * dayMs),
];

/** Returns at most `ticksMax` round times for the axis, aligned to the time zone's hours. */
export function timeTicks(from: number, to: number, ticksMax: number, zoneOffsetMs: number): number[] {
  const step = tickSteps.find((size) => (to - from) / size <= ticksMax) ?? tickSteps.at(-1)!;
  const ticks: number[] = [];
  const first = Math.ceil((from + zoneOffsetMs) / step) * step - zoneOffsetMs;
  for (let tick = first; tick <= to; tick += step) ticks.push(tick);
  return ticks;
}

/** Labels one of `ticks` as precisely as their distance needs. In a range of days, midnight shows the date. */
export function tickLabel(at: number, ticks: readonly number[], locale: string, zone: Zone): string {
  const stepMs = ticks.length > 1 ? ticks[1]! - ticks[0]! : at % minuteMs === 0 ? minuteMs : secondMs;
  if (stepMs < minuteMs) return formatClock(at, locale, zone, 'seconds');
  const time = formatClock(at, locale, zone, 'minutes');
  if (stepMs < dayMs && (stepMs < hourMs || time !== '00:00')) return time;
  // After a change of daylight saving time, a day's tick may be an hour before its midnight.
  return formatClock(at + hourMs, locale, zone, 'days').split(' ')[0]!;
}

/** Returns the times at which to draw marks. Marks that are too close to distinguish become one line. */
export function markTimes(marks: readonly { readonly at: number }[], from: number, to: number): number[] {
  const minGapMs = (to - from) / marksMax;
  return marks
    .map(({ at }) => at)
    .sort((a, b) => a - b)
    .reduce<number[]>((kept, at) => (at - (kept.at(-1) ?? -Infinity) < minGapMs ? kept : [...kept, at]), []);
}

/** Returns the members that the URL selects, or all if it has no selection. Unknown names are ignored. */
export function shownMembers(all: readonly string[], selected: readonly string[] | null): string[] {
  return selected === null ? [...all] : all.filter((name) => selected.includes(name));
}

/** Returns the selection after one member is toggled. Null selects all, which is also what hiding the last one does. */
export function toggledMembers(
  all: readonly { readonly name: string }[],
  shown: readonly string[],
  toggled: string,
): string[] | null {
  const next = all.map(({ name }) => name).filter((name) => shown.includes(name) !== (name === toggled));
  return next.length === 0 || next.length === all.length ? null : next;
}

export type PlotMargin = Readonly<Record<'top' | 'right' | 'bottom' | 'left', number>>;
