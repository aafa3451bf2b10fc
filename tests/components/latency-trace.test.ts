import fc from 'fast-check';
import { expect, test } from 'vitest';
import { reachOf } from '@/components/metrics/chart-data';
import { latencyTrace } from '@/components/metrics/latency-trace';
import type { CurrentLatency, LatencyFigure } from '@/lib/api/latency';
import type { MetricsResponse } from '@/lib/api/metrics';

const none: CurrentLatency = { read: null, write: null, sync: null };
const probe = (ms: number, to: number, more: Partial<LatencyFigure> = {}): LatencyFigure => ({
  ...{ ms, source: 'probe', from: to - ms, to, count: 1, atLeast: false },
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

test('the figure is the last point of its line, and every point was measured', () => {
  const values = fc.array(fc.option(fc.nat(50)), { minLength: 4, maxLength: 4 });
  const figure = fc.option(
    fc
      .tuple(fc.nat(30_000), fc.nat(70_000), fc.boolean())
      .map(([periodMs, to, atLeast]) => probe(100 + periodMs, to, { atLeast })),
  );
  fc.assert(
    fc.property(
      values,
      values,
      figure,
      figure,
      fc.boolean(),
      (updateMean, syncProbeMs, write, sync, isEarly) => {
        const shown = trace({ updateMean, syncProbeMs }, { write, sync }, isEarly);
        const line = shown.kind === 'write' ? shown.writes : shown.syncs;
        if (write === null && sync === null) expect(shown.figure).toBeNull();
        else expect(line.findLast((ms) => ms !== null)).toBe(shown.figure!.ms);
        expect(shown.times).toEqual([...new Set(shown.times)].sort((left, right) => left - right));
        shown.writes.forEach((ms, index) => expect([null, updateMean[index], write?.ms]).toContain(ms));
        shown.syncs.forEach((ms, index) => expect([null, syncProbeMs[index], sync?.ms]).toContain(ms));
      },
    ),
  );
});

test('a probe since the last sample extends the line, but not across a gap', () => {
  expect(trace({ syncProbeMs: [0, 0, 0, null] }, { sync: probe(16, 26_000) })).toMatchObject({
    ...{ times: [0, 10_000, 20_000, 26_000], syncs: [0, 0, 0, 16] },
    ...{ kind: 'sync', figure: { ms: 16 } },
  });
  expect(trace({ syncProbeMs: [0, null, null, null] }, { sync: probe(16, 36_000) }).syncs).toEqual([
    0,
    null,
    16,
  ]);
});

test('early samples give the figure, unless a probe is waiting', () => {
  const series = { syncProbeMs: [1, 1, 1, 2] };
  expect(trace(series, { sync: probe(16, 30_500) }, true).figure).toEqual({
    ms: 2,
    source: 'probe',
    at: 30_000,
  });
  expect(trace(series, { sync: probe(4_000, 29_500, { atLeast: true }) }, true).figure).toMatchObject({
    ms: 4_000,
    atLeast: true,
  });
});

test('a mean of earlier intervals is not drawn a second time', () => {
  const write = probe(7, 35_000, { source: 'member', from: 5_000 });
  expect(trace({ updateMean: [null, 7, null, null], syncProbeMs: [1, 1, 1, 1] }, { write })).toMatchObject({
    ...{ times, writes: [null, 7, null, null] },
    ...{ kind: 'write', figure: { ms: 7, source: 'member', at: 10_000 } },
  });
});

test('a point among close ones reaches only halfway to them', () => {
  expect([0, 1, 2].map((index) => reachOf([0, 1_000, 30_000], index, 10_000))).toEqual([
    { from: -5_000, to: 500 },
    { from: 500, to: 6_000 },
    { from: 25_000, to: 35_000 },
  ]);
});

test('the first seconds’ quick syncs give way to the writes that follow, but a stall and an idle time stay', () => {
  const seconds = [0, 1_000, 2_000, 3_000, 20_000];
  const syncsOf = (syncProbeMs: (number | null)[], updateMean: (number | null)[]) => {
    const members = [{ name: 'zk1', series: { syncProbeMs, updateMean } }];
    const samples = { times: seconds, members, stepMs: 10_000, sampleEveryMs: 10_000, hasEarlySamples: true };
    return latencyTrace(samples, none).syncs;
  };
  expect(syncsOf([0, 900, 0.2, 0, 0.1], [null, null, null, 8, null])).toEqual([null, 900, null, null, 0.1]);
  expect(syncsOf([0, 0.3, 0.2, 0, 0], [null, null, null, null, 8])).toEqual([0, 0.3, 0.2, 0, null]);
});
