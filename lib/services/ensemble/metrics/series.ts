import { median } from '@/lib/base/median';
import {
  rateNames,
  spanNames,
  spans,
  type CounterName,
  type OwnCounterName,
  type RateName,
  type SeriesName,
} from '@/lib/api/measures';
import { pointsMax } from '@/lib/api/metrics';
import { levelNames, merge, type LevelName, type Sample, type SampleRow } from './fields';
import { isRestart } from './restarts';

/** Converts rows to chart series of at most `pointsMax` values, with null for missing data. */

export interface Grid {
  /** The first point's time, a multiple of `stepMs`. */
  readonly first: number;
  readonly stepMs: number;
  readonly count: number;
}

/** Points at the times of their rows. Rates and means cover the `windowMs` until each point, as on a grid of that step. */
export interface UnevenPoints {
  readonly times: readonly number[];
  readonly windowMs: number;
}

export type Points = Grid | UnevenPoints;

export const pointCountOf = (points: Points): number =>
  'times' in points ? points.times.length : points.count;

/** Returns the index of the point that a time belongs to. It may be outside the points. */
export const pointOf = (points: Points, at: number): number =>
  'times' in points
    ? points.times.findLastIndex((time) => time <= at)
    : Math.floor((at - points.first) / points.stepMs);

/** Rows further apart than this many intervals have a gap between them. */
export const gapIntervals = 2.5;

const niceStepsMs = [
  1_000, 2_000, 5_000, 10_000, 15_000, 20_000, 30_000, 60_000, 120_000, 180_000, 300_000, 600_000, 1_800_000,
  7_200_000,
];

/** Chooses the finest step that the row density and `pointsMax` allow. */
export function gridOf(from: number, to: number, rowEveryMs: number): Grid {
  const fits = (step: number) => step >= rowEveryMs && (to - from) / step < pointsMax;
  const stepMs = niceStepsMs.find(fits) ?? Math.max(rowEveryMs, Math.ceil((to - from) / (pointsMax - 1)));
  const first = Math.ceil(from / stepMs) * stepMs;
  return { first, stepMs, count: Math.max(1, Math.floor((to - first) / stepMs) + 1) };
}

export function timesOf(grid: Points): number[] {
  if ('times' in grid) return [...grid.times];
  return Array.from({ length: grid.count }, (_, index) => grid.first + index * grid.stepMs);
}

function countedAt({ at, sample }: SampleRow): number {
  return sample.countedAt ?? at;
}

interface Delta {
  readonly at: number;
  readonly value: number;
  readonly elapsedMs: number;
}

/** Returns a counter's increases, dated at the later row of each pair. Skips gaps, restarts and resets. */
function deltasOf(all: readonly SampleRow[], field: CounterName | OwnCounterName, gapMs: number): Delta[] {
  const deltas: Delta[] = [];
  // A hung member leaves a row without counters. The next row includes its interval.
  const rows = all.filter(({ sample }) => sample[field] !== undefined);
  for (let index = 1; index < rows.length; index += 1) {
    const before = rows[index - 1]!;
    const after = rows[index]!;
    const start = before.sample[field] ?? 0;
    const end = after.sample[field] ?? 0;
    const elapsedMs = countedAt(after) - countedAt(before);
    if (elapsedMs <= 0 || elapsedMs > gapMs || (after.sample.switchedAt ?? 0) > countedAt(before)) continue;
    const { uptimeMs: is = Infinity } = after.sample;
    if (end < start || isRestart(before.sample.uptimeMs ?? 0, is, elapsedMs)) continue;
    deltas.push({ at: after.at, value: end - start, elapsedMs });
  }
  return deltas;
}

function ratesOf(rows: readonly SampleRow[], field: CounterName | OwnCounterName, gapMs: number): Delta[] {
  return deltasOf(rows, field, gapMs).map((delta) => ({
    ...delta,
    value: (delta.value * 1_000) / delta.elapsedMs,
  }));
}

/**
 * Returns the rate of the clients' requests. It is unknown across a restart of the console. Samples of older releases
 * do not have the console's share, so their rate includes it.
 */
function clientRatesOf(rows: readonly SampleRow[], gapMs: number): Delta[] {
  const own = new Map(ratesOf(rows, 'ownRequests', gapMs).map(({ at, value }) => [at, value]));
  const counted = new Set(rows.filter(({ sample }) => sample.ownRequests !== undefined).map(({ at }) => at));
  return ratesOf(rows, 'packetsReceived', gapMs).flatMap((rate) => {
    const share = counted.has(rate.at) ? own.get(rate.at) : 0;
    return share === undefined ? [] : [{ ...rate, value: Math.max(0, rate.value - share) }];
  });
}

/** A percentile needs this many requests. With fewer, it is only the slowest of them. */
const percentiles: Partial<Record<LevelName, readonly [count: CounterName, least: number]>> = {
  readP50: ['readCount', 10],
  readP95: ['readCount', 20],
  readP99: ['readCount', 100],
  updateP50: ['updateCount', 10],
  updateP95: ['updateCount', 20],
  updateP99: ['updateCount', 100],
};

function significantLevelOf(sample: Sample, field: LevelName): number | undefined {
  const needed = percentiles[field];
  return needed !== undefined && (sample[needed[0]] ?? Infinity) < needed[1] ? undefined : sample[field];
}

/** Each point merges the values from its time until the next point. */
function onGrid<Value>(
  grid: Points,
  values: Iterable<{ readonly at: number; readonly value: Value }>,
  mergeValues: (values: readonly Value[]) => number | null,
): (number | null)[] {
  const buckets = Array.from({ length: pointCountOf(grid) }, (): Value[] => []);
  for (const { at, value } of values) buckets[pointOf(grid, at)]?.push(value);
  return buckets.map(mergeValues);
}

/** Like `onGrid`, for values that each cover the time since the previous row. A point without such a value stays a gap. */
function overIntervals<Value>(
  grid: Points,
  values: readonly { readonly at: number; readonly value: Value }[],
  mergeValues: (values: readonly Value[]) => number | null,
): (number | null)[] {
  if (!('times' in grid)) return onGrid(grid, values, mergeValues);
  return grid.times.map((time) => {
    const recent = values.filter(({ at }) => at <= time && at > time - grid.windowMs);
    return recent.at(-1)?.at === time ? mergeValues(recent.map(({ value }) => value)) : null;
  });
}

function average(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length;
}

function weightedRate(rates: readonly Delta[]): number | null {
  const totalMs = rates.reduce((sum, { elapsedMs }) => sum + elapsedMs, 0);
  return totalMs === 0 ? null : rates.reduce((sum, one) => sum + one.value * (one.elapsedMs / totalMs), 0);
}

const rateCounters: Record<RateName, CounterName | OwnCounterName> = {
  receivedPerSecond: 'packetsReceived',
  sentPerSecond: 'packetsSent',
  ownPerSecond: 'ownRequests',
  gcMsPerSecond: 'gcMs',
  gcPerSecond: 'gcCount',
};

type Series = Partial<Record<SeriesName, (number | null)[]>>;

/** Returns the durations at each grid point: the overall mean, and the median of its intervals' means. */
function spansOf(rows: readonly SampleRow[], grid: Points, gapMs: number): Series {
  const series: Series = {};
  for (const name of spanNames) {
    const { sum, count } = spans[name];
    if (!rows.some(({ sample }) => sample[count] !== undefined)) continue;
    const sums = new Map(deltasOf(rows, sum, gapMs).map((delta) => [delta.at, delta]));
    const intervals = deltasOf(rows, count, gapMs).flatMap(({ at, value: times, elapsedMs }) => {
      const added = sums.get(at);
      // `withoutSetUp` leaves rows that have the count without the sum. Skip the intervals in which the two do not match.
      if (added?.elapsedMs !== elapsedMs) return [];
      return [{ at, value: { added: times === 0 ? 0 : added.value, times } }];
    });
    series[`${name}Mean`] = overIntervals(grid, intervals, (bucket) => {
      const times = bucket.reduce((all, one) => all + one.times, 0);
      return times === 0 ? null : bucket.reduce((all, one) => all + one.added, 0) / times;
    });
    series[`${name}Median`] = overIntervals(grid, intervals, (bucket) =>
      median(bucket.filter(({ times }) => times > 0).map(({ added, times }) => added / times)),
    );
  }
  return series;
}

/**
 * Returns one member's series. `rows` must be in time order and start before the first point, for the first rate.
 * Series that the member never reported are omitted. Rows further apart than `gapMs` leave a gap. `isSparse` is
 * `sparse` of the API.
 */
export function seriesOf(rows: readonly SampleRow[], grid: Points, gapMs: number, isSparse = false): Series {
  const series = spansOf(rows, grid, gapMs);
  for (const field of levelNames) {
    // `flatMap` takes several times as long for a week of rows.
    const values: { at: number; value: number }[] = [];
    for (const { at, sample } of rows) {
      const value = isSparse ? significantLevelOf(sample, field) : sample[field];
      if (value !== undefined) values.push({ at, value });
    }
    const place = field === 'writesPerSecond' ? overIntervals : onGrid;
    if (values.length > 0) series[field] = place(grid, values, (bucket) => merge(field, bucket));
  }
  // `connections` is missing until the console knows its own share. Return an empty series, as the member does report it.
  if (!isSparse && rows.some(({ sample }) => sample.ownRequests !== undefined))
    series.connections ??= onGrid(grid, [], average);
  for (const name of rateNames) {
    const field = rateCounters[name];
    if (!rows.some((row) => row.sample[field] !== undefined)) continue;
    const rates = field === 'packetsReceived' ? clientRatesOf(rows, gapMs) : ratesOf(rows, field, gapMs);
    series[name] =
      'times' in grid
        ? overIntervals(
            grid,
            rates.map((rate) => ({ at: rate.at, value: rate })),
            weightedRate,
          )
        : onGrid(grid, rates, average);
  }
  return series;
}
