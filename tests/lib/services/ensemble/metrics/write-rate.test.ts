import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDatabase } from '@/lib/services/core/databases/database';
import { unread, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { readMetrics } from '@/lib/services/ensemble/metrics/metrics';
import { SampleStore } from '@/lib/services/ensemble/metrics/sample-store';
import { Sampler } from '@/lib/services/ensemble/metrics/sampler';
import { storedSample, storedText } from '@/lib/services/ensemble/metrics/stored-sample';
import { WriteRate } from '@/lib/services/ensemble/metrics/write-rate';

const everyMs = 10_000;
/** A double cannot distinguish neighbouring zxids of this epoch. */
const wide = 0x7fff_0000;

const readingAt = (at: number, epoch: number, counter: number): ProbeReading => ({
  ...unread,
  at,
  up: true,
  znodes: 5,
  sharedAt: 0,
  switchedAt: at,
  zxid: `0x${((BigInt(epoch) << 32n) + BigInt(counter)).toString(16)}`,
});

function ratesOf(zxids: readonly (readonly [epoch: number, counter: number])[]): (number | null)[] {
  const rate = new WriteRate();
  return zxids.map(
    (zxid, index) => rate.next(readingAt(index * everyMs, ...zxid), everyMs).writesPerSecond ?? null,
  );
}

test('whichever member answers, a rate is the true one but for their lag, and no write counts twice', async () => {
  const lagMax = 30;
  const round = fc.record({
    writes: fc.oneof(fc.constant(0), fc.nat(20), fc.nat(50_000)),
    lag: fc.oneof(fc.constant(0), fc.nat(lagMax)),
    isElected: fc.nat(15).map((number) => number === 0),
  });
  await fc.assert(
    fc.property(fc.array(round, { maxLength: 60, size: 'max' }), (rounds) => {
      let epoch = wide;
      let counter = 1_000_000;
      const zxids = rounds.map(({ writes, lag, isElected }) => {
        [epoch, counter] = isElected ? [epoch + 1, writes] : [epoch, counter + writes];
        return [epoch, Math.max(0, counter - lag)] as const;
      });
      const rates = ratesOf(zxids);
      rates.forEach((rate, index) => {
        const { writes, isElected } = rounds[index]!;
        const previous = rounds[index - 1];
        const isClear = previous !== undefined && previous.lag === 0 && !isElected && writes >= lagMax;
        if (isClear) expect(rate! * 10).toBeCloseTo(writes - rounds[index]!.lag);
        if (rate === null) return;
        expect(rate).toBeGreaterThanOrEqual(0);
        expect(rate * 10).toBeLessThanOrEqual(writes + lagMax + 1e-6);
      });
      const counted = rates.reduce<number>((sum, rate) => sum + (rate ?? 0) * 10, 0);
      expect(counted).toBeLessThanOrEqual(rounds.reduce((sum, { writes }) => sum + writes, lagMax) + 1e-6);
    }),
    { seed: 117, numRuns: 300 },
  );
});

test('a member that is far behind causes no peak', () => {
  expect(
    ratesOf([
      [2, 900],
      [2, 1_000],
      [2, 5],
      [1, 70_000],
      [2, 1_300],
    ]),
  ).toEqual([null, 10, null, null, 10]);
});

test('an idle ensemble has no writes, although its followers still report the previous epoch', () => {
  expect(
    ratesOf([
      [1, 50],
      [2, 0],
      [1, 50],
      [2, 0],
      [2, 20],
    ]),
  ).toEqual([null, null, 0, 0, 2]);
});

test('an ensemble that starts again with older data gets a rate again', () => {
  const again = Array.from({ length: 14 }, (_, index) => [1, index * 30] as const);
  expect(ratesOf([[5, 900], ...again]).slice(-3)).toEqual([null, 3, 3]);
});

test('a pause, a clock that is set back and an address of one member give no rate', () => {
  const rate = new WriteRate();
  const next = (second: number, counter: number, sharedAt: number | null = 0) =>
    rate.next({ ...readingAt(second * 1_000, 1, counter), sharedAt }, everyMs).writesPerSecond;
  expect([next(0, 10), next(600, 9_000), next(100, 9_010), next(110, 9_020, null), next(120, 9_030)]).toEqual(
    [undefined, undefined, undefined, undefined, 1],
  );
});

test('samples of earlier releases open unchanged, because the rate follows their last field', () => {
  const old = JSON.stringify(Array.from({ length: 51 }, (_, index) => index));
  expect(storedSample(old)).toMatchObject({ znodes: 12, gcCount: 50 });
  expect(storedSample(old)).not.toHaveProperty('writesPerSecond');
  expect(storedText({ ...storedSample(old), writesPerSecond: 7 })).toBe(old.replace(']', ',7]'));
});

test('the sampler stores the rate, and the charts have it in short and long ranges', async () => {
  const start = 1_700_000_040_000;
  vi.useFakeTimers({ now: start });
  onTestFinished(() => void vi.useRealTimers());
  const db = openDatabase(':memory:');
  onTestFinished(() => db.close());
  const read = () => readingAt(Date.now(), wide, 1 + ((Date.now() - start) / 1_000) * 42);
  const prober = { refresh: () => Promise.resolve(new Map([['zk:2181', read()]])) };
  const sampler = new Sampler(everyMs, new SampleStore(db), []);
  sampler.add([{ id: 'lb', prober, trailOf: () => [] }]);
  await vi.advanceTimersByTimeAsync(25_000);
  sampler.stop();
  const timing = { now: Date.now(), sampleEveryMs: everyMs };
  vi.useRealTimers();
  const cluster = { id: 'lb', members: [{ host: 'zk', port: 2181 }] };
  for (const range of ['5m', '6h'] as const) {
    const { members } = await readMetrics(db, cluster, { range }, timing);
    expect(new Set(members[0]!.series.writesPerSecond)).toEqual(new Set([null, 42]));
  }
});
