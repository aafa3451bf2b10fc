import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { minuteMs } from '@/lib/base/duration';
import { mergeMinutes, sampleOf, type SampleRow } from '@/lib/services/ensemble/metrics/fields';
import { summarizeReadings } from '@/lib/services/ensemble/metrics/findings';
import { seriesOf } from '@/lib/services/ensemble/metrics/series';
import { nothingMeasured, type ProbeReading } from '@/lib/services/core/probes/readings/reading';

/** Current latency, derived from a member's counter increases between readings and from its probe response time. */

const start = Date.UTC(2026, 10, 22, 12, 0, 0);

function reading(seconds: number, more: Partial<ProbeReading>): ProbeReading {
  return {
    ...nothingMeasured,
    at: start + seconds * 1_000,
    up: true,
    role: 'follower',
    source: 'mntr',
    probeMs: 3,
    fault: null,
    blindSpots: [],
    ...more,
  };
}
const writes = (
  seconds: number,
  updateSumMs: number,
  updateCount: number,
  more: Partial<ProbeReading> = {},
) => reading(seconds, { updateSumMs, updateCount, ...more });
const silent = (seconds: number) => reading(seconds, { up: false, role: 'down', probeMs: 4_004 });

describe('between two readings', () => {
  test('shows a slow interval, however many fast requests came before it', () => {
    const trail = [
      writes(0, 2_000_000, 1_000_000),
      writes(5, 2_000_010, 1_000_010),
      writes(10, 2_015_010, 1_000_020),
    ];
    expect(summarizeReadings(trail, start)).toMatchObject({ updateWorst: 1_500 });
    // The sample after the next reading has only what is new.
    expect(summarizeReadings([...trail, writes(15, 2_015_030, 1_000_030)], start + 10_000)).toMatchObject({
      updateWorst: 2,
    });
  });

  test('a restart and a reset give no value', () => {
    const after = (sum: number, count: number, uptimeMs: number) =>
      summarizeReadings(
        [writes(0, 500, 100, { uptimeMs: 90_000 }), writes(10, sum, count, { uptimeMs })],
        start,
      );
    expect(after(9_000, 900, 5_000).updateWorst).toBeUndefined();
    expect(after(4, 2, 100_000).updateWorst).toBeUndefined();
    expect(after(600, 110, 100_000).updateWorst).toBe(10);
  });

  test('a hung member’s sample has the probe time, and its next sample has the delayed writes', () => {
    const trail = [writes(0, 100, 100), silent(5)];
    expect(sampleOf(trail[1]!, trail, start)).toEqual({ probeMs: 4_004 });
    const next = [...trail, writes(15, 11_100, 101)];
    expect(sampleOf(next[2]!, next, start + 5_000)).toMatchObject({ updateWorst: 11_000, probeMs: 3 });
  });

  test('a member that refuses connections produces no sample', () => {
    const refused = reading(5, { up: false, role: 'down', probeMs: 1 });
    expect(sampleOf(refused, [refused], 0)).toBeNull();
  });
});

describe('on the charts', () => {
  const rowsOf = (readings: readonly ProbeReading[]): SampleRow[] =>
    readings.flatMap((one, index) => {
      const sample = sampleOf(one, readings.slice(0, index + 1), readings[index - 1]?.at ?? 0);
      return sample === null ? [] : [{ at: one.at, member: 'a', sample }];
    });

  test('a point has the mean, median and worst latency, and merged minutes keep the worst', () => {
    const slow = [1, 1, 1, 1, 700, 1, 1, 1, 1, 1, 1, 1, 1];
    let sum = 0;
    let count = 0;
    const rows = rowsOf(slow.map((ms, index) => writes(index * 10, (sum += ms * 10), (count += 10))));
    const grid = { first: start, stepMs: minuteMs, count: 2 };
    const { updateMean, updateMedian, updateWorst } = seriesOf(rows, grid, 25_000);
    expect(updateMean![0]).toBeCloseTo((4 + 700) / 5, 6);
    expect([updateMedian![0], updateWorst![0]]).toEqual([1, 700]);
    const minutes = seriesOf(mergeMinutes(rows), grid, 150_000);
    expect(minutes.updateWorst?.[0]).toBe(700);
  });

  test('latencies stay between zero and the slowest request across any restarts', async () => {
    const step = fc.record({
      ms: fc.integer({ min: 0, max: 5_000 }),
      times: fc.nat(50),
      restarts: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 2, maxLength: 40 }), (steps) => {
        let sum = 0;
        let count = 0;
        let up = 0;
        const readings = steps.map(({ ms, times, restarts }, index) => {
          if (restarts) {
            sum = 0;
            count = 0;
            up = 0;
          }
          sum = sum + ms * times;
          count = count + times;
          up = up + (restarts ? 5_000 : 10_000);
          return writes(index * 10, sum, count, { uptimeMs: up });
        });
        const grid = { first: start, stepMs: 10_000, count: steps.length };
        const { updateMean = [], updateWorst = [] } = seriesOf(rowsOf(readings), grid, 25_000);
        const slowest = Math.max(...steps.map(({ ms }) => ms));
        for (const value of [...updateMean, ...updateWorst])
          if (value !== null) expect(value >= 0 && value <= slowest).toBe(true);
      }),
      { seed: 7 },
    );
  });
});
