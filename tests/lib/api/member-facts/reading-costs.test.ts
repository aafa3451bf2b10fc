import { expect, test } from 'vitest';
import { mayWarn, ownReadBytesMax, sessionsBytes, watchesBytes } from '@/lib/api/member-facts/reading-costs';

const member = (connections: number | null, ephemerals: number | null = 0) => ({ connections, ephemerals });

test('sessions load automatically for 500 clients per member, but not for 5,000', () => {
  expect(sessionsBytes([member(500, 900), member(500, 900), member(500, 900)])).toBeLessThan(ownReadBytesMax);
  expect(sessionsBytes([member(5_000), member(5_000), member(5_000)])).toBeGreaterThan(ownReadBytesMax);
});

test('the size estimate counts ephemerals once and ignores a member without metrics', () => {
  const one = sessionsBytes([member(0, 1_000)]);
  expect(sessionsBytes([member(0, 1_000), member(0, 1_000), member(null, null)])).toBe(one);
  expect(sessionsBytes([])).toBe(0);
});

test('the size estimate for watches grows with the number of paths and watches', () => {
  expect(watchesBytes({ paths: 100, watches: 2_000 })).toBeLessThan(ownReadBytesMax);
  expect(watchesBytes({ paths: 20_000, watches: 20_000 })).toBeGreaterThan(ownReadBytesMax);
});

test('a 16-minute-old reading is too stale for a warning', () => {
  const now = Date.UTC(2026, 10, 28);
  expect(mayWarn(now - 10_000, now)).toBe(true);
  expect(mayWarn(now - 16 * 60_000, now)).toBe(false);
});
