import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { reachOf } from '@/components/metrics/chart-data';
import { latencyTrace } from '@/components/metrics/latency-trace';
import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';

const none: CurrentLatency = { read: null, write: null, sync: null };
const probe = (ms: number, to: number, more: Partial<LatencyFigure> = {}): LatencyFigure => ({
  ms,
  source: 'probe',
  from: to - ms,
  to,
  count: 1,
  atLeast: false,
  ...more,
});
const times = [0, 10_000, 20_000, 30_000];

function trace(
  series: MetricsResponse['members'][number]['series'],
  current: Partial<CurrentLatency>,
  isSamplingEarly = false,
) {
  const samples = {
    times,
    members: [{ name: 'zk1', series }],
    stepMs: 10_000,
    sampleEveryMs: 10_000,
    isSamplingEarly,
  };
  return latencyTrace(samples, { ...none, ...current });
}

test('the figure is the last point of its line, and every point was measured', async () => {
  const values = fc.array(fc.option(fc.nat(50)), { minLength: 4, maxLength: 4 });
  const figure = fc.option(
    fc
      .tuple(fc.nat(30_000), fc.nat(70_000), fc.boolean())
      .map(([periodMs, to, atLeast]) => probe(100 + periodMs, to, { atLeast })),
  );
  await fc.assert(
    fc.property(
      fc.record({ updateMean: values, readProbeMs: values, syncProbeMs: values }),
      fc.record({ write: figure, read: figure, sync: figure }),
      fc.boolean(),
      (series, current, isEarly) => {
        const { kind, figure: shown, values: line, times: drawn } = trace(series, current, isEarly);
        if (current.write !== null) expect(kind).toBe('write');
        if (current[kind] === null) expect(shown).toBeNull();
        else expect(line.findLast((ms) => ms !== null)).toBe(shown!.ms);
        expect(drawn).toEqual([...new Set(drawn)].sort((left, right) => left - right));
        const sampled = { write: series.updateMean, read: series.readProbeMs, sync: series.syncProbeMs }[
          kind
        ];
        line.forEach((ms, index) => expect([null, sampled[index], current[kind]?.ms]).toContain(ms));
      },
    ),
  );
});

test('a probe since the last sample extends the line, but not across a gap', () => {
  expect(trace({ readProbeMs: [0, 0, 0, null] }, { read: probe(16, 26_000) })).toMatchObject({
    times: [0, 10_000, 20_000, 26_000],
    values: [0, 0, 0, 16],
    kind: 'read',
    figure: { ms: 16 },
  });
  expect(trace({ readProbeMs: [0, null, null, null] }, { read: probe(16, 36_000) }).values).toEqual([
    0,
    null,
    16,
  ]);
});

test('early samples give the figure, unless a probe is waiting', () => {
  const series = { readProbeMs: [1, 1, 1, 2], syncProbeMs: [1, 1, 1, 1] };
  expect(trace(series, { read: probe(16, 30_500) }, true).figure).toEqual({
    ms: 2,
    source: 'probe',
    at: 30_000,
  });
  expect(trace(series, { sync: probe(4_000, 29_500, { atLeast: true }) }, true)).toMatchObject({
    kind: 'sync',
    figure: { ms: 4_000, atLeast: true },
  });
});

test('a mean of earlier intervals is not drawn a second time', () => {
  const write = probe(7, 35_000, { source: 'member', from: 5_000 });
  expect(trace({ updateMean: [null, 7, null, null], syncProbeMs: [1, 1, 1, 1] }, { write })).toMatchObject({
    times,
    values: [null, 7, null, null],
    kind: 'write',
    figure: { ms: 7, source: 'member', at: 10_000 },
  });
});

test('a point among close ones reaches only halfway to them', () => {
  expect([0, 1, 2].map((index) => reachOf([0, 1_000, 30_000], index, 10_000))).toEqual([
    { from: -5_000, to: 500 },
    { from: 500, to: 6_000 },
    { from: 25_000, to: 35_000 },
  ]);
});
