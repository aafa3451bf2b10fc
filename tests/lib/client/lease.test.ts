import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Lease, presentMoment } from '@/lib/client/lease';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('the lease lasts one session timeout from when the last answered request was sent', () => {
  const lease = new Lease();
  expect(lease.leftMs).toBe(0);
  lease.begin(presentMoment(), 10_000);
  vi.advanceTimersByTime(4_000);
  const ping = presentMoment();
  vi.advanceTimersByTime(1_000);
  expect(lease.leftMs).toBe(5_000);
  lease.renew(ping);
  expect(lease.leftMs).toBe(9_000);
  vi.advanceTimersByTime(20_000);
  expect(lease.leftMs).toBe(0);
  lease.renew(presentMoment());
  expect(lease.leftMs).toBe(10_000);
  lease.end();
  lease.renew(presentMoment());
  expect(lease.leftMs).toBe(0);
});

test('a response to an older request does not shorten the lease', () => {
  const lease = new Lease();
  const older = presentMoment();
  vi.advanceTimersByTime(3_000);
  lease.begin(presentMoment(), 10_000);
  lease.renew(older);
  expect(lease.leftMs).toBe(10_000);
});

test('system sleep shortens the lease, and setting the clock back does not extend it', () => {
  const lease = new Lease();
  lease.begin(presentMoment(), 10_000);
  vi.setSystemTime(Date.now() + 7_000);
  expect(lease.leftMs).toBe(3_000);
  vi.setSystemTime(Date.now() - 60_000);
  vi.advanceTimersByTime(9_000);
  expect(lease.leftMs).toBe(1_000);
});
