import { findings, gauges, type SeriesName } from '@/lib/api/measures';
import type { MetricsResponse } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';

/** Pure functions that turn stored metrics into chart data. A gap (null) always stays a gap. */

export type Unit = 'ms' | 'perSecond' | 'count' | 'bytes';

export type ChartId =
  | 'reads'
  | 'updates'
  | 'fsync'
  | 'quorum'
  | 'commits'
  | 'probes'
  | 'received'
  | 'sent'
  | 'outstanding'
  | 'connections'
  | 'watches'
  | 'znodes'
  | 'ephemerals'
  | 'data'
  | 'files'
  | 'latencyAll'
  | 'latencyRange'
  | 'readsAll'
  | 'updatesAll'
  | 'fsyncAll';

export interface ChartSpec {
  readonly id: ChartId;
  readonly unit: Unit;
  /** The first is the main series. A second one is drawn dotted. */
  readonly lines: readonly SeriesName[];
  readonly band?: readonly [low: SeriesName, high: SeriesName];
  /** A note on how to read the chart. */
  readonly note?: 'spread' | 'probes' | 'percentiles' | 'latencyRange';
}

/** In the order of a typical diagnosis: latency, load, then stored data. */
export const chartSpecs: readonly ChartSpec[] = [
  {
    id: 'updates',
    unit: 'ms',
    note: 'spread',
    lines: ['updateMean'],
    band: ['updateMedian', 'updateWorst'],
  },
  { id: 'reads', unit: 'ms', lines: ['readMean'], band: ['readMedian', 'readWorst'], note: 'spread' },
  { id: 'fsync', unit: 'ms', lines: ['fsyncMean'], band: ['fsyncMedian', 'fsyncWorst'], note: 'spread' },
  { id: 'probes', unit: 'ms', lines: ['probeMs'], note: 'probes' },
  {
    id: 'quorum',
    unit: 'ms',
    note: 'spread',
    lines: ['quorumMean'],
    band: ['quorumMedian', 'quorumWorst'],
  },
  {
    id: 'commits',
    unit: 'ms',
    note: 'spread',
    lines: ['commitMean'],
    band: ['commitMedian', 'commitWorst'],
  },
  { id: 'outstanding', unit: 'count', lines: ['outstanding'] },
  { id: 'received', unit: 'perSecond', lines: ['receivedPerSecond'] },
  { id: 'sent', unit: 'perSecond', lines: ['sentPerSecond'] },
  { id: 'connections', unit: 'count', lines: ['connections'] },
  { id: 'watches', unit: 'count', lines: ['watches'] },
  { id: 'znodes', unit: 'count', lines: ['znodes'] },
  { id: 'ephemerals', unit: 'count', lines: ['ephemerals'] },
  { id: 'data', unit: 'bytes', lines: ['dataBytes'] },
  { id: 'files', unit: 'count', lines: ['openFiles'] },
];

/** Metrics that cover the whole time since a member's statistics were reset. An incident hardly changes them. */
export const sinceResetSpecs: readonly ChartSpec[] = [
  {
    id: 'updatesAll',
    unit: 'ms',
    lines: ['updateP95'],
    band: ['updateP50', 'updateP99'],
    note: 'percentiles',
  },
  { id: 'readsAll', unit: 'ms', lines: ['readP95'], band: ['readP50', 'readP99'], note: 'percentiles' },
  { id: 'fsyncAll', unit: 'ms', lines: ['fsyncAvg'] },
  { id: 'latencyAll', unit: 'ms', lines: ['latencyAvg'] },
  { id: 'latencyRange', unit: 'ms', lines: ['latencyMax', 'latencyMin'], note: 'latencyRange' },
];

const gaugeUnits: Partial<Record<string, { readonly unit: Unit }>> = { ...gauges, ...findings };

export function unitOf(series: SeriesName): Unit {
  return gaugeUnits[series]?.unit ?? (series.endsWith('PerSecond') ? 'perSecond' : 'ms');
}

type MemberSeries = MetricsResponse['members'][number];

export interface MemberLineStyle {
  readonly name: string;
  /** A CSS colour. A member has the same colour on every chart, regardless of the filter. */
  readonly color: string;
  /** An SVG dash pattern, which distinguishes members once the six colours repeat. */
  readonly dash: string | undefined;
}

const seriesColors = 6;
const dashes = [undefined, '6 3', '2 3'];

export function memberLineStyles(names: readonly string[]): MemberLineStyle[] {
  return names.map((name, index) => ({
    name,
    color: `var(--series-${(index % seriesColors) + 1})`,
    dash: dashes[Math.floor(index / seriesColors) % dashes.length],
  }));
}

/** A chart point: the time `t`, each member's values as `l<line>m<index>`, and its band as a pair in `b<index>`. */
export type ChartRow = { readonly t: number } & Readonly<Record<string, number | null | [number, number]>>;

export function lineKey(line: number, member: number): string {
  return `l${line}m${member}`;
}
export function bandKey(member: number): string {
  return `b${member}`;
}

export function chartRows(
  times: readonly number[],
  members: readonly MemberSeries[],
  spec: ChartSpec,
): ChartRow[] {
  return times.map((t, at) => {
    const row: Record<string, number | null | [number, number]> = { t };
    members.forEach(({ series }, index) => {
      spec.lines.forEach((line, order) => {
        row[lineKey(order, index)] = series[line]?.[at] ?? null;
      });
      if (spec.band === undefined) return;
      const low = series[spec.band[0]]?.[at] ?? null;
      const high = series[spec.band[1]]?.[at] ?? null;
      row[bandKey(index)] = low === null || high === null ? null : [low, high];
    });
    return row as ChartRow;
  });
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

/** Whether any of these members has a value for the chart anywhere in the range. */
export function hasData(members: readonly MemberSeries[], spec: ChartSpec): boolean {
  return members.some(({ series }) =>
    spec.lines.some((line) => series[line]?.some((value) => value !== null)),
  );
}

const latestPointsMax = 3;

/** Returns the newest value if it is among the last few points. Older values do not count as current. */
export function latestValue(values: readonly (number | null)[] | undefined): number | null {
  return values?.slice(-latestPointsMax).findLast((value) => value !== null) ?? null;
}

/** Returns the value of the point nearest to a time, or null in a gap. */
export function valueAt(
  times: readonly number[],
  values: readonly (number | null)[] | undefined,
  at: number,
): number | null {
  const index = nearestIndex(times, at);
  return index === null ? null : (values?.[index] ?? null);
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
const tickSteps = [1, 2, 5, 10, 15, 30, 60, 120, 180, 360].map((minutes) => minutes * minuteMs);

/** Returns at most `ticksMax` round times for the axis, aligned to the time zone's hours. */
export function timeTicks(from: number, to: number, ticksMax: number, zoneOffsetMs: number): number[] {
  const step = tickSteps.find((size) => (to - from) / size <= ticksMax) ?? tickSteps.at(-1)!;
  const ticks: number[] = [];
  const first = Math.ceil((from + zoneOffsetMs) / step) * step - zoneOffsetMs;
  for (let tick = first; tick <= to; tick += step) ticks.push(tick);
  return ticks;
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
