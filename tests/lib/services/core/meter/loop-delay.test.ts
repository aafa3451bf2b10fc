import { expect, test } from 'vitest';
import { LoopDelay, delayWindowMinutes } from '@/lib/services/core/meter/loop-delay';
import { processFigures } from '@/lib/services/core/meter/process-figures';

test('reports an event loop stall for ten minutes', () => {
  let delays: number[] = [];
  const histogram = {
    get count() {
      return delays.length;
    },
    get max() {
      return Math.max(...delays) * 1e6;
    },
    percentile: () => delays.toSorted((one, other) => one - other)[Math.floor(delays.length * 0.99)]! * 1e6,
    reset: () => void (delays = []),
  };
  const loop = new LoopDelay(histogram, 10);
  expect(loop.read()).toEqual({ p99Ms: 0, longestMs: 0 });
  delays = [...new Array<number>(199).fill(12), 17_010];
  expect(loop.read()).toEqual({ p99Ms: 2, longestMs: 17_000 });
  for (let minute = 1; minute < delayWindowMinutes; minute += 1) {
    loop.endMinute();
    delays = [11];
    expect(loop.read().longestMs).toBe(17_000);
  }
  loop.endMinute();
  expect(loop.read()).toEqual({ p99Ms: 1, longestMs: 1 });
});

test('the process monitor detects a blocked event loop', async () => {
  const figures = processFigures();
  // The monitor ticks every 50 ms.
  const turn = () => new Promise((resolve) => setTimeout(resolve, 110));
  await turn();
  const until = performance.now() + 300;
  while (performance.now() < until);
  await turn();
  expect(figures.read().eventLoopLongestMs).toBeGreaterThan(200);
});
