import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { figureOf } from '@/components/metrics/chart-data';
import { countTrace } from '@/components/metrics/count-trace';
import type { LiveMemberState } from '@/components/metrics/summary-data';

const times = [0, 10_000, 20_000, 30_000];
const samplesOf = (...lines: (number | null)[][]) => ({
  times,
  stepMs: 10_000,
  members: lines.map((line, index) => ({
    name: `zk${index}`,
    series: { connections: line, receivedPerSecond: line, znodes: line },
  })),
});
/** A member without a count is down. */
const statesOf = (probedAt: number, ...counts: (number | null)[]): LiveMemberState[] =>
  counts.map((count, index) => ({
    name: `zk${index}`,
    probedAt,
    connections: count,
    znodes: count,
    ...(count === null ? { role: 'down', source: 'none' } : { role: 'follower', source: 'srvr' }),
  }));

test('the figure is the last point of its line', async () => {
  const count = fc.option(fc.nat(50), { freq: 3 });
  const line = fc.array(count, { minLength: 4, maxLength: 4 });
  const name = fc.constantFrom('connections', 'receivedPerSecond', 'znodes');
  await fc.assert(
    fc.property(line, line, count, count, fc.nat(70_000), name, (one, other, first, second, at, series) => {
      const trace = countTrace(samplesOf(one, other), statesOf(at, first, second), series);
      expect([null, trace.values.findLast((value) => value !== null)]).toContain(trace.figure);
      expect(trace.figure === null).toBe(trace.reporting === 0);
      expect(trace.values).toHaveLength(trace.times.length);
      expect(trace.times).toEqual([...new Set(trace.times)].sort((left, right) => left - right));
    }),
    { seed: 3, numRuns: 500 },
  );
});

test('clients that connected since the last sample are in the figure and the line', () => {
  const idle = samplesOf([0, 0, 0, null], [0, 0, 0, null]);
  expect(countTrace(idle, statesOf(25_000, 9, 6), 'connections')).toEqual({
    times: [0, 10_000, 20_000, 25_000],
    values: [0, 0, 0, 15],
    figure: 15,
    reporting: 2,
  });
  expect(countTrace(idle, statesOf(25_000, 9, 6), 'znodes').figure).toBe(9);
  expect(countTrace(idle, statesOf(15_000, 9, 6), 'connections').figure).toBe(0);
  const shared = { ...samplesOf([null, null, null, null]), sharedAddresses: ['zk0'] };
  expect(countTrace(shared, statesOf(25_000, 9), 'connections').figure).toBeNull();
});

test('a member that has just stopped leaves both the figure and the line', () => {
  const samples = samplesOf([11, 11, 11, 11], [4, 4, 4, 4]);
  expect(countTrace(samples, statesOf(32_000, 11, null), 'connections')).toMatchObject({
    values: [15, 15, 15, 15, 11],
    figure: 11,
    reporting: 1,
  });
  expect(countTrace(samples, statesOf(32_000, null, null), 'connections').figure).toBeNull();
});

test('a total does not add a member’s older rate to the others’ newest', () => {
  const lines = [
    [28, 28, 32, null],
    [5, 5, null, null],
  ];
  const trace = countTrace(samplesOf(...lines), statesOf(32_000, 1, 1), 'receivedPerSecond');
  expect(trace).toMatchObject({ values: [33, 33, 32, null], figure: 32, reporting: 1 });
  const drawn = lines.map((values) => ({ values }));
  expect(figureOf(times, drawn, null, true)).toEqual({ value: 32, reporting: 1 });
});
