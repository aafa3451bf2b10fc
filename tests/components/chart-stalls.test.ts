import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { firstLatencySpec, mainValues } from '@/components/metrics/chart-specs';
import { withOutages } from '@/components/metrics/outages';
import { stallBands } from '@/components/metrics/stalls';
import { firstLatency, slowestLine } from '@/components/metrics/summary-data';
import { EpisodeLog, stallMinMs, type Episode } from '@/lib/services/core/probes/impact/episodes';
import { mergeEvery, type Sample, type SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { gapIntervals, gridOf, seriesOf, timesOf } from '@/lib/services/ensemble/metrics/series';
import { StallCursor } from '@/lib/services/ensemble/metrics/stall-cursor';
import { storedSample, storedText } from '@/lib/services/ensemble/metrics/stored-sample';

/** Follows generated stalls from the impact record to the chart. All other series stay flat, as they can on real members. */

const sampleEveryMs = 10_000;
const endMs = 1_200_000;
const answered = { probeMs: 2 };
const sources = {
  counters: (at: number): Sample => ({ updateCount: at, updateSumMs: 5 * at, syncProbeMs: 1 }),
  writeProbe: (): Sample => ({ writeProbeMs: 5, syncProbeMs: 1 }),
  syncProbe: (): Sample => ({ readProbeMs: 1, syncProbeMs: 1 }),
  words: (): Sample => ({}),
};

const story = fc.record({
  source: fc.constantFrom(...Object.values(sources)),
  rowEveryMs: fc.constantFrom(sampleEveryMs, 60_000, 300_000),
  stalls: fc.array(
    fc.record({
      from: fc.integer({ min: 20_000, max: 1_000_000 }),
      ms: fc.integer({ min: stallMinMs, max: 90_000 }),
      member: fc.constantFrom('zk1', 'zk2', null),
      isSeenAfterwards: fc.boolean(),
    }),
    { maxLength: 4 },
  ),
});

function chartOf({
  source,
  rowEveryMs,
  stalls,
}: typeof story extends fc.Arbitrary<infer Story> ? Story : never) {
  const log = new EpisodeLog();
  const cursor = new StallCursor('zk1', 0);
  const rows: SampleRow[] = [];
  for (let at = 0; at <= endMs; at += sampleEveryMs) {
    for (const { from, ms, member, isSeenAfterwards } of stalls)
      if (at >= from + (isSeenAfterwards ? ms : stallMinMs))
        log.add({ kind: 'stall', member, from, to: Math.min(at, from + ms) });
    const sample = { ...source(at), ...answered, countedAt: at, stallMs: cursor.next(log.all, answered) };
    rows.push({ at, member: 'zk1', sample: storedSample(storedText(sample)) });
  }
  const grid = gridOf(0, endMs, rowEveryMs);
  const series = seriesOf(mergeEvery(rows, rowEveryMs), grid, rowEveryMs * gapIntervals);
  return { times: timesOf(grid), stepMs: grid.stepMs, sampleEveryMs, members: [{ name: 'zk1', series }] };
}

test('every stall is in a band with a peak or a gap, at every resolution, and nothing else is', async () => {
  await fc.assert(
    fc.property(story, (given) => {
      const chart = chartOf(given);
      const { times, stepMs, members } = chart;
      const bands = stallBands(chart);
      const lines = [
        mainValues(members[0]!, firstLatencySpec(members)),
        slowestLine(members, firstLatency(members)),
      ];
      const own = given.stalls.filter(({ member }) => member !== 'zk2');
      for (const { from, ms } of own) {
        const last = Math.floor((Math.ceil((from + ms) / sampleEveryMs) * sampleEveryMs) / stepMs);
        const band = bands.find((one) => one.from <= times[last]! && times[last]! <= one.to);
        expect(band?.from).toBeLessThanOrEqual(from + stepMs + answered.probeMs);
        for (const line of lines) expect(line[last] ?? Infinity).toBeGreaterThanOrEqual(ms);
      }
      const isNearStall = (at: number) =>
        own.some(({ from, ms }) => at >= from - 2 * stepMs && at <= from + ms + 2 * stepMs);
      expect(bands.flatMap(({ from, to }) => [from, to]).filter((at) => !isNearStall(at))).toEqual([]);
    }),
  );
});

test('a band covers the samples that were skipped while the console waited for a paused member', () => {
  const stallMs = new StallCursor('zk1', 0).next([], { silence: 'hangs', probeMs: 4_000 })!;
  const members = [{ name: 'zk1', series: { probeMs: [2, 4_000, null], stallMs: [null, stallMs, null] } }];
  expect(stallBands({ times: [0, 2_000, 4_000], stepMs: 2_000, sampleEveryMs: 2_000, members })).toEqual([
    { from: 1_000, to: 7_000, members: ['zk1'] },
  ]);
});

test('stalls before the console’s start, and failures of its own network, are not charted', () => {
  const stall: Episode = { kind: 'stall', member: 'zk1', from: 0, to: 5_000 };
  expect(new StallCursor('zk1', 6_000).next([stall], answered)).toBeUndefined();
  expect(new StallCursor('zk1', 0).next([{ ...stall, sign: 'unreached' }], answered)).toBeUndefined();
  const silence: Episode = { kind: 'unanswered', member: null, from: 1_000, to: 5_000 };
  expect(new StallCursor('zk1', 0).next([stall, silence], answered)).toBeUndefined();
});

test('the bands are the timeline’s gaps, and a wait within a silence is no stall', () => {
  const gaps = (['noLeader', 'unanswered', 'noAnswer'] as const).map((kind, index) => ({
    kind,
    member: null,
    isOutage: kind !== 'unanswered',
    from: 100 * index,
    to: 100 * index + 50,
  }));
  const stalls = [95, 160].map((from) => ({ from, to: from + 30, members: ['zk1'] }));
  expect(withOutages(stalls, gaps).map(({ from, outage }) => [from, outage])).toEqual([
    [0, 'noLeader'],
    [100, 'noneAnswers'],
    [160, undefined],
    [200, 'noService'],
  ]);
});
