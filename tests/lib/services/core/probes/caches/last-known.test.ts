import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LastKnown } from '@/lib/services/core/probes/caches/last-known';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const after = (ms: number, value: string) => () =>
  new Promise<string>((resolve) => setTimeout(() => resolve(value), ms));

test('waits for the first reading, up to the timeout', async () => {
  const known = new LastKnown<string>(10_000, (before) => before ?? 'failed');
  const first = known.get('a', 2_500, after(2_000, 'read'));
  await vi.advanceTimersByTimeAsync(2_000);
  expect(await first).toBe('read');
  const hung = known.get('b', 2_500, after(60_000, 'late'));
  await vi.advanceTimersByTimeAsync(2_500);
  expect(await hung).toBeNull();
});

test('returns the cached value instead of waiting for a slow reading', async () => {
  const known = new LastKnown<string>(10_000, (before) => before ?? 'failed');
  const first = known.get('a', 2_500, after(0, 'old'));
  await vi.advanceTimersByTimeAsync(0);
  await first;
  await vi.advanceTimersByTimeAsync(10_000);
  const second = known.get('a', 2_500, after(2_000, 'new'));
  await vi.advanceTimersByTimeAsync(300);
  expect(await second).toBe('old');
  await vi.advanceTimersByTimeAsync(1_700);
  expect(await known.get('a', 2_500, after(0, 'unasked'))).toBe('new');
});

test('refreshes a cached value after the clock is set back', async () => {
  const known = new LastKnown<string>(10_000, (before) => before ?? 'failed');
  const look = async (value: string) => {
    const looked = known.get('a', 2_500, () => Promise.resolve(value));
    await vi.advanceTimersByTimeAsync(300);
    return looked;
  };
  expect([await look('old'), await look('unasked')]).toEqual(['old', 'old']);
  vi.setSystemTime(Date.now() - 3_600_000);
  expect(await look('new')).toBe('new');
});
