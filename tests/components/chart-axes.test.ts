import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  drawnRange,
  figureOf,
  tickLabel,
  timeTicks,
  toggledMembers,
  valueAt,
  type Unit,
} from '@/components/metrics/chart-data';
import { matchingKeys, parseChartedKeys } from '@/components/metrics/charted-keys';
import { combined, markGroups, reportingMembers, slowestLine } from '@/components/metrics/summary-data';
import { axisLabel, axisOf, valueAxis, valueText } from '@/components/metrics/value-axis';
import { parseZoom, zoomBetween, zoomText } from '@/components/metrics/zoom';
import { windowOf, type MetricsResponse } from '@/lib/api/metrics';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';

const noon = Date.UTC(2026, 10, 22, 12);

describe('the value axis', () => {
  const labels = (high: number, unit: Unit) => {
    const axis = valueAxis([high], unit, 4);
    return axis.ticks.map((tick) => axisLabel(tick, axis, 'en'));
  };

  test('labels are round numbers with their unit, and integers for counts', () => {
    expect(labels(27, 'ms')).toEqual(['0', '10 ms', '20 ms', '30 ms']);
    expect(labels(0.27, 'ms')).toEqual(['0', '0.1 ms', '0.2 ms', '0.3 ms']);
    expect(labels(1_400, 'ms')).toEqual(['0', '500 ms', '1,000 ms', '1,500 ms']);
    expect(labels(1_400, 'perSecond')).toEqual(['0', '500/s', '1K/s', '1.5K/s']);
    expect(labels(1, 'count')).toEqual(['0', '1']);
    expect(labels(0, 'count')).toEqual(['0', '1']);
    expect(labels(1_400, 'count')).toEqual(['0', '500', '1K', '1.5K']);
    expect(labels(1_400_000, 'bytes')).toEqual(['0', '0.5 MiB', '1 MiB', '1.5 MiB']);
    expect(labels(50_000, 'bytes')).toEqual(['0', '20 KiB', '40 KiB', '60 KiB']);
  });

  test('every value has the unit of its axis', async () => {
    const unitIn = (text: string) => /(ms|\/s|\w*B)$/.exec(text)![0];
    const units = fc.constantFrom<Unit>('ms', 'perSecond', 'bytes');
    await fc.assert(
      fc.property(fc.array(fc.nat()), units, fc.constantFrom('en', 'zh-CN'), (values, unit, locale) => {
        const axis = valueAxis(values, unit, 4);
        const texts = [
          ...axis.ticks.slice(1).map((tick) => axisLabel(tick, axis, locale)),
          ...values.map((value) => valueText(value, axis, locale)),
        ];
        expect(new Set(texts.map(unitIn)).size).toBe(1);
      }),
    );
  });

  test('covers zero and every value with a few round steps', async () => {
    const value = fc.tuple(fc.integer({ min: -999, max: 9_999 }), fc.integer({ min: -9, max: 15 }));
    const units = fc.constantFrom<Unit>('ms', 'count', 'bytes', 'number');
    await fc.assert(
      fc.property(fc.array(value), units, fc.integer({ min: 2, max: 8 }), (pairs, unit, intervalsMax) => {
        const values = pairs.map(([digits, exponent]) => Number(`${digits}e${exponent}`));
        const { ticks, scale } = valueAxis(values, unit, intervalsMax);
        expect(ticks.length).toBeGreaterThan(1);
        expect(ticks.length).toBeLessThanOrEqual(intervalsMax + 1);
        expect(ticks).toContain(0);
        expect(values.filter((one) => one < ticks[0]! || one > ticks.at(-1)!)).toEqual([]);
        expect(((ticks[1]! - ticks[0]!) / scale).toExponential(3)).toMatch(/^[125]\.000e/);
      }),
    );
  });
});

describe('the time axis', () => {
  const labels = (spanMs: number) => {
    const ticks = timeTicks(noon + 1, noon + spanMs, 4, 0);
    return ticks.map((at) => tickLabel(at, ticks, 'en', 'utc'));
  };

  test('labels are as precise as the range needs', () => {
    expect(labels(minuteMs)).toEqual(['12:00:15', '12:00:30', '12:00:45', '12:01:00']);
    expect(labels(hourMs)).toEqual(['12:15', '12:30', '12:45', '13:00']);
    expect(labels(dayMs)).toEqual(['18:00', '11-23', '06:00', '12:00']);
    expect(labels(4 * dayMs)).toEqual(['11-23', '11-24', '11-25', '11-26']);
  });

  test('starts at the first value only if the history begins within the range', () => {
    const members = [{ name: 'a', series: { znodes: [null, 5, 5] } }];
    const metrics = { from: 10, to: 35, stepMs: 10, times: [10, 20, 30], members };
    expect(drawnRange({ ...metrics, oldest: 20 } as MetricsResponse)).toEqual({ from: 20, to: 35 });
    expect(drawnRange({ ...metrics, oldest: 1 } as MetricsResponse)).toEqual({ from: 10, to: 35 });
  });

  test('a time long before the first point has no value', () => {
    expect([85, 95].map((at) => valueAt([100, 110], [1, 2], at))).toEqual([null, 1]);
  });
});

describe('chart state in the URL', () => {
  test('every zoom survives a round trip, and the API accepts it', async () => {
    const time = fc.double({ min: noon - 90 * dayMs, max: noon + 90 * dayMs, noNaN: true });
    await fc.assert(
      fc.property(time, time, (one, other) => {
        const zoom = zoomBetween(one, other, noon);
        expect(parseZoom(zoomText(zoom))).toEqual(zoom);
        expect(windowOf({ range: '5m', ...zoom }, noon)).toEqual(zoom);
        expect(zoom.to).toBeLessThanOrEqual(noon);
      }),
    );
    expect(zoomBetween(noon, noon - minuteMs, noon + hourMs)).toEqual({ from: noon - minuteMs, to: noon });
  });

  test('malformed zooms and keys are ignored', () => {
    expect(['', '5', '9-3', '0-3', `1-${noon}`].map(parseZoom)).toEqual([null, null, null, null, null]);
    expect(parseChartedKeys(['zk_a', 'value:zk_b', 'rate:zk_b', 'rate:'])).toEqual([
      { name: 'zk_b', mode: 'rate' },
    ]);
  });
});

test('key search accepts words in any order, and lists the exact match first', () => {
  const keys = ['zk_learner_commit_received_count', 'zk_commit_count', 'zk_uptime'].map((name) => ({ name }));
  expect(matchingKeys(keys, 'Count commit')).toEqual([keys[0], keys[1]]);
  expect(matchingKeys(keys, 'commit count')).toEqual([keys[1], keys[0]]);
});

describe('legends', () => {
  test('hiding the last member shows all', () => {
    const all = [{ name: 'a' }, { name: 'b' }];
    expect(toggledMembers(all, ['a', 'b'], 'a')).toEqual(['b']);
    expect(toggledMembers(all, ['b'], 'a')).toBeNull();
    expect(toggledMembers(all, ['b'], 'b')).toBeNull();
  });
});

describe('summary charts', () => {
  test('members add up or give their highest value, and a gap stays a gap', () => {
    const all = [
      [1, 2, null],
      [4, null, null],
    ];
    expect(combined(all, true)).toEqual([5, 2, null]);
    expect(combined(all, false)).toEqual([4, 2, null]);
    const lines = all.map((values) => ({ values }));
    expect(figureOf([10, 20, 30], lines, 20, true)).toEqual({ value: 2, reporting: 1 });
    expect(figureOf([10, 20, 30], lines, 30, true)).toEqual({ value: null, reporting: 0 });
  });

  test('the latency chart has the slowest member, and no sync or lifetime figure in place of a write', () => {
    const members = [
      { name: 'a', series: { updateMean: [5, null, null], syncProbeMs: [1, 1, 1], latencyMax: [9, 9, 9] } },
      { name: 'b', series: { writeProbeMs: [4, 310, null], syncProbeMs: [1, 250, 2] } },
    ];
    expect(slowestLine(members, 'write')).toEqual([5, 310, null]);
  });

  test('marks that would overlap share a link', () => {
    const groups = markGroups(
      [55, 200, 10, 19, 20].map((at) => ({ at })),
      { from: 0, to: 100 },
      0.1,
    );
    expect(groups.map((group) => group.map(({ at }) => at))).toEqual([[10, 19], [20], [55]]);
  });

  test('the most important event of a group keeps its own time', () => {
    const events = [10, 19, 20, 55].map((at) => ({ at }));
    const groups = markGroups(events, { from: 0, to: 100 }, 0.1, ({ at }) => (at === 19 ? 0 : 1));
    expect(groups.map((group) => group.map(({ at }) => at))).toEqual([[19, 10, 20], [55]]);
  });
});

test('the current values exclude members that are down, paused or without a leader', () => {
  const states = [
    { name: 'serving', role: 'follower', source: 'srvr' },
    { name: 'killed', role: 'down', source: 'none' },
    { name: 'paused', role: 'unknown', source: 'client' },
    { name: 'electing', role: 'looking', source: 'srvr' },
  ] as const;
  const members = states.map(({ name }) => ({ name, series: { connections: [7, null] } }));
  expect(reportingMembers(members, states).map(({ name }) => name)).toEqual(['serving']);
});

test('an axis reaches the top of a line’s band', () => {
  const line = {
    label: 'zk1',
    color: 'red',
    values: [4, 5],
    band: [
      [1, 2],
      [90, null],
    ],
  } as const;
  expect(axisOf([line], 'ms').ticks).toEqual([0, 50, 100]);
});
