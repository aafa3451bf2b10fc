import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  bandKey,
  chartRows,
  latestValue,
  leaderAt,
  lineKey,
  lonePoints,
  markTimes,
  nearestIndex,
  shownMembers,
  timeTicks,
  valueAt,
} from '@/components/metrics/chart-data';
import {
  chartGroups,
  hasData,
  latencySpecs,
  plotLinesOf,
  seriesIn,
  sinceResetSpecs,
  type ChartSpec,
} from '@/components/metrics/chart-specs';
import { memberNamesOf } from '@/components/ui/member-names';
import { sparkSegments } from '@/components/ui/spark';
import { lengthOf, ranges } from '@/components/metrics/use-metrics-state';
import { metricRanges, type MetricsResponse } from '@/lib/api/metrics';
import { seriesNames } from '@/lib/api/measures';

const reads = sinceResetSpecs.find(({ id }) => id === 'readsAll')!;
const latency = sinceResetSpecs.find(({ id }) => id === 'latencyAll')!;

function rowsOf(times: number[], members: MetricsResponse['members'], spec: ChartSpec) {
  return chartRows(
    times,
    members.flatMap((member) => plotLinesOf(member, { color: '' }, spec)),
  );
}

test('every series of the contract is drawn on some chart and has a unit', () => {
  const tabs = latencySpecs([{ name: 'a', series: { updateMean: [1], readMean: [1], syncProbeMs: [1] } }]);
  const drawn = [...tabs, ...chartGroups.flatMap(({ specs }) => specs), ...sinceResetSpecs].flatMap(seriesIn);
  expect(new Set([...drawn, 'stallMs'])).toEqual(new Set(seriesNames));
});

test('the offered ranges match the contract', () => {
  expect(ranges.map((range) => [range, lengthOf(range)])).toEqual(Object.entries(metricRanges));
});

describe('rows of a chart', () => {
  test('a gap is null, never zero, and a missing series is all gaps', () => {
    const rows = rowsOf(
      [1, 2],
      [
        { name: 'a', series: { latencyAvg: [3, null] } },
        { name: 'b', series: {} },
      ],
      latency,
    );
    expect(rows).toEqual([
      { t: 1, [lineKey(0)]: 3, [lineKey(1)]: null },
      { t: 2, [lineKey(0)]: null, [lineKey(1)]: null },
    ]);
  });
  test('a band is drawn only where both edges are known', () => {
    const series = { readP50: [1, 1], readP95: [2, 2], readP99: [3, null] };
    const rows = rowsOf([1, 2], [{ name: 'a', series }], reads);
    expect(rows.map((row) => row[bandKey(0)])).toEqual([[1, 3], null]);
  });
  test('keys contain no dots, so host names are not read as object paths', () => {
    const [row] = rowsOf([1], [{ name: '10.0.0.1:2181', series: { latencyAvg: [1] } }], latency);
    expect(Object.keys(row!).every((key) => /^[a-z0-9]+$/.test(key))).toBe(true);
  });
  test('a value between two gaps is drawn as a single point', () => {
    const series = { latencyAvg: [1, null, 3, null, 5, 6] };
    const rows = rowsOf([1, 2, 3, 4, 5, 6], [{ name: 'a', series }], latency);
    expect(lonePoints(rows, lineKey(0)).map(({ value }) => value)).toEqual([1, 3]);
  });
  test('a chart with only gaps is not drawn', () => {
    expect(hasData([{ name: 'a', series: { latencyAvg: [null, null] } }], latency)).toBe(false);
    expect(hasData([{ name: 'a', series: { latencyAvg: [null, 0] } }], latency)).toBe(true);
  });
});

describe('values', () => {
  test('the latest value comes from the last few points, or is unknown', () => {
    expect(latestValue([1, 2, null])).toBe(2);
    expect(latestValue([9, null, null, null])).toBeNull();
    expect(latestValue(undefined)).toBeNull();
  });
  test('nearestIndex finds the point closest in time', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 0, max: 10_000 }), { minLength: 1, maxLength: 60 }),
        fc.integer({ min: -100, max: 10_100 }),
        (unordered, at) => {
          const times = unordered.sort((a, b) => a - b);
          const index = nearestIndex(times, at)!;
          const least = Math.min(...times.map((time) => Math.abs(time - at)));
          expect(Math.abs(times[index]! - at)).toBe(least);
        },
      ),
    );
    expect(nearestIndex([], 5)).toBeNull();
  });
  test('a value in a gap is unknown', () => {
    expect(valueAt([10, 20], [1, null], 19)).toBeNull();
    expect(valueAt([10, 20], [1, null], 11)).toBe(1);
  });
});

describe('the time axis', () => {
  const minute = 60_000;
  test('ticks are few and fall on round times', () => {
    const from = 7 * minute;
    const ticks = timeTicks(from, from + 60 * minute, 6, 0);
    expect(ticks).toEqual([10, 20, 30, 40, 50, 60].map((at) => at * minute));
  });
  test('ticks fall on full local hours in a half-hour time zone', () => {
    const offset = 330 * minute;
    for (const tick of timeTicks(0, 1440 * minute, 6, offset))
      expect((tick + offset) % (60 * minute)).toBe(0);
  });
});

describe('members', () => {
  const addresses = [...'abcdefg'];
  const looks = addresses.map(memberNamesOf(Object.fromEntries(addresses.map((one) => [one, one]))).styleOf);
  test('seven members get seven distinct line styles', () => {
    expect(new Set(looks.map(({ color, dash }) => `${color} ${dash}`)).size).toBe(7);
  });
  test('no member has the violet of leaders or the teal of observers', () => {
    const colors = looks.map(({ color }) => color);
    expect(colors.filter((color) => /series-[34]/.test(color))).toEqual([]);
  });
  test('the leader is the one of that time, and nobody during an election', () => {
    const leaders = [
      { member: 'b', from: 30, to: null },
      { member: 'a', from: 10, to: 20 },
    ];
    expect([5, 15, 25, 99].map((at) => leaderAt({ leaders }, at))).toEqual([null, 'a', null, 'b']);
  });
  test('the URL selects among the configured members, in configured order', () => {
    expect(shownMembers(['a', 'b', 'c'], null)).toEqual(['a', 'b', 'c']);
    expect(shownMembers(['a', 'b', 'c'], ['c', 'gone', 'a'])).toEqual(['a', 'c']);
    expect(shownMembers(['a'], [])).toEqual([]);
  });
});

test('marks that are too close together merge into the earliest one', () => {
  const at = (seconds: number) => ({ at: seconds * 1000 });
  expect(markTimes([at(61), at(60), at(60), at(90)], 0, 300_000)).toEqual([60_000, 90_000]);
  expect(markTimes([], 0, 300_000)).toEqual([]);
});

describe('sparklines', () => {
  test('break at gaps and stay inside their box', () => {
    const segments = sparkSegments([1, 2, null, 4, 8], 40, 20);
    expect(segments).toHaveLength(2);
    for (const point of segments.join(' ').split(' ')) {
      const [x, y] = point.split(',').map(Number);
      expect(x).toBeGreaterThanOrEqual(0);
      expect(x).toBeLessThanOrEqual(40.5);
      expect(y).toBeGreaterThanOrEqual(0);
      expect(y).toBeLessThanOrEqual(20);
    }
  });
  test('draw a single sample, put zeros on the baseline, and draw nothing without data', () => {
    expect(sparkSegments([null, 5, null], 40, 20)[0]!.split(' ')).toHaveLength(2);
    expect(sparkSegments([0, 0], 40, 20)).toEqual(['0,18.5 40,18.5']);
    expect(sparkSegments([null, null], 40, 20)).toEqual([]);
  });
});
