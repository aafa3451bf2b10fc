import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ReadWindow } from '@/lib/data/subtree/read-window';

/** Reads over a simulated link with limited bandwidth, which sends one response at a time. */

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

function linkOf(bytesPerMs: number) {
  let freeAt = performance.now();
  let slowestMs = 0;
  return {
    slowest: () => slowestMs,
    read: (bytes: number) => {
      const beganAt = performance.now();
      freeAt = Math.max(freeAt, beganAt) + bytes / bytesPerMs;
      slowestMs = Math.max(slowestMs, freeAt - beganAt);
      return new Promise<number>((resolve) => setTimeout(() => resolve(bytes), freeAt - beganAt));
    },
  };
}

async function readAll(bytesPerMs: number, sizes: readonly number[]) {
  const link = linkOf(bytesPerMs);
  const beganAt = performance.now();
  const reading = new ReadWindow().map(sizes, link.read);
  await vi.runAllTimersAsync();
  expect(await reading).toEqual(sizes);
  return { slowest: link.slowest(), took: performance.now() - beganAt };
}

test('reads 200 values of 400 kB over 100 Mbit/s without a timeout, and small values quickly', async () => {
  const large = await readAll(
    12_500,
    Array.from({ length: 200 }, () => 400_000),
  );
  expect(large.slowest).toBeLessThan(2_000);
  const small = await readAll(
    12_500,
    Array.from({ length: 1_000 }, (_, index) => index),
  );
  expect(small.slowest).toBeLessThan(100);
});

test('halves the number of concurrent reads after a failure', async () => {
  const window = new ReadWindow();
  const tried: number[] = [];
  const attempt = async () => {
    let count = 0;
    const read = () => {
      count += 1;
      return Promise.reject(new Error('late'));
    };
    await expect(window.map(Array.from({ length: 20 }), read)).rejects.toThrow('late');
    tried.push(count);
  };
  for (let index = 0; index < 5; index += 1) await attempt();
  expect(tried).toEqual([8, 4, 2, 1, 1]);
});
