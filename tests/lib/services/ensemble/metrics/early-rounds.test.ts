import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withEarlyRounds, type EarlyRound } from '@/lib/services/ensemble/metrics/early-rounds';
import { mergeRows, type Sample, type SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { gridOf, seriesOf } from '@/lib/services/ensemble/metrics/series';

const everyMs = 10_000;
const row = (at: number, sample: Sample): SampleRow => ({ at, member: 'zk1', sample });
const round = (at: number, sample: Sample): EarlyRound => ({ at, rows: [row(at, sample)] });

function chartOf(stored: readonly SampleRow[], early: readonly EarlyRound[], to: number) {
  const { rows, points } = withEarlyRounds(stored, early, { from: 0, to }, everyMs)!;
  return { times: points.times, ...seriesOf(rows, points, 2.5 * everyMs) };
}

test('each point is a reading, no line has a gap, and rates and means are those of the member', async () => {
  const scenes = fc.record({
    secondAt: fc.integer({ min: 50, max: everyMs }),
    openedAt: fc.integer({ min: 0, max: 50_000 }),
    pauses: fc.array(fc.integer({ min: 1_000, max: 1_800 }), { minLength: 1, maxLength: 60 }),
    writesAt: fc.array(fc.integer({ min: 0, max: 170_000 }), { maxLength: 40 }),
  });
  await fc.assert(
    fc.property(scenes, ({ secondAt, openedAt, pauses, writesAt }) => {
      // The member has 40 requests per second. A write takes as many milliseconds as its time has seconds.
      const writesIn = (from: number, to: number) =>
        writesAt.filter((at) => at > from && at <= to).map((at) => Math.floor(at / 1_000));
      const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0);
      const read = (at: number): Sample => ({
        countedAt: at,
        znodes: at,
        packetsReceived: at * 0.04,
        updateCount: writesIn(-1, at).length,
        updateSumMs: sum(writesIn(-1, at)),
      });
      const earlyAt = pauses.map((_, index) => openedAt + sum(pauses.slice(0, index)));
      // A stored sample takes a recent reading if there is one.
      const stored = [0, ...Array.from({ length: 18 }, (_, index) => secondAt + index * everyMs)].map((at) =>
        row(at, read(earlyAt.findLast((one) => one <= at && at - one < everyMs / 2) ?? at)),
      );
      const chart = chartOf(
        stored,
        earlyAt.map((at) => round(at, read(at))),
        stored.at(-1)!.at,
      );
      const { times } = chart;
      expect(times).toEqual(expect.arrayContaining(earlyAt));
      expect(chart.znodes).toEqual(times);
      times.slice(1).forEach((at, before) => {
        expect(chart.receivedPerSecond![before + 1]).toBeCloseTo(40);
        const writes = writesIn(times.findLast((one) => one <= at - everyMs) ?? times[0]!, at);
        expect(chart.updateMean![before + 1]).toBe(writes.length === 0 ? null : sum(writes) / writes.length);
      });
    }),
  );
});

test('a stall stays visible among early samples, and rounds without an answer are gaps', () => {
  const early = [round(9_000, { znodes: 1 }), round(10_000, { znodes: 1 }), { at: 11_000, rows: [] }];
  const stored = [row(10_400, { znodes: 7, stallMs: 3_000 }), row(40_400, { znodes: 2 })];
  expect(chartOf(stored, early, 60_000)).toMatchObject({
    times: [9_000, 10_000, 11_000, 21_000, 31_000, 40_400, 50_400],
    znodes: [1, 1, null, null, null, 2, null],
    stallMs: [null, 3_000, null, null, null, null, null],
  });
  expect(withEarlyRounds(stored, early, { from: 20_000, to: 60_000 }, everyMs)).toBeNull();
});

test('a row without the sum of its writes makes no mean, also after a quick restart and in a rollup', () => {
  const rows = [
    row(0, { updateCount: 10, updateSumMs: 50 }),
    row(10_000, { updateCount: 110 }),
    row(20_000, { updateCount: 111, updateSumMs: 555 }),
    row(30_000, { updateCount: 113, updateSumMs: 565 }),
  ];
  expect(seriesOf(rows, gridOf(0, 30_000, everyMs), 25_000).updateMean).toEqual([null, null, null, 5]);
  expect(mergeRows(rows.slice(0, 2))).toEqual({ updateCount: 10, updateSumMs: 50 });
});
