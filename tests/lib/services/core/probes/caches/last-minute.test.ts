import { expect, test } from 'vitest';
import { LastMinute } from '@/lib/services/core/probes/caches/last-minute';

const start = Date.UTC(2026, 10, 22, 12, 0, 0);

test('keeps only the last minute’s counts after two weeks without a read', () => {
  const probes = new LastMinute();
  const end = start + 14 * 86_400_000;
  for (let now = start; now < end; now += 2_000) probes.add(now);
  expect(JSON.stringify(probes).length).toBeLessThan(300);
  expect(probes.total(end - 2_000)).toBe(30);
  expect(probes.total(end + 28_000)).toBe(15);
  expect(probes.total(end + 60_000)).toBe(0);
});

test('discards old counts when the clock is set back', () => {
  const probes = new LastMinute();
  probes.add(start);
  probes.add(start - 3_600_000);
  expect(probes.total(start - 3_600_000)).toBe(1);
});
