import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadMonitorOf } from '@/lib/services/core/clusters/load-monitor';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import { speedOf } from '@/lib/services/core/running/speed';
import { cluster, startServices, type ServicesHost } from '@/tests/support/console-host';

const settings = cluster('c', []);
const time = { nowMs: 0, activeMs: 0 };
let host: ServicesHost;

beforeEach(() => {
  host = startServices([settings]);
  vi.spyOn(performance, 'now').mockImplementation(() => time.nowMs);
  vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(() => ({
    active: time.activeMs,
    idle: 0,
    utilization: 0,
  }));
});

afterEach(async () => {
  vi.restoreAllMocks();
  await host.stop();
});

/** Returns a function that lets time pass, and looks at one piece of work. */
function watch(total: number | null) {
  const work = {};
  return (ms: number, done: number) => {
    time.nowMs += ms;
    return speedOf(work, { done, total, clusters: ['c'] });
  };
}

test('the rate is unknown at first, and the time left needs a total that is not yet passed', () => {
  const known = watch(10_000);
  const unknown = watch(null);
  expect([known(0, 0), unknown(0, 0), known(500, 500)]).toEqual([undefined, undefined, undefined]);
  expect(known(1_500, 2_000)).toEqual({ perSecond: 1_000, secondsLeft: 8, limitedBy: null });
  expect(unknown(0, 2_000)).toMatchObject({ perSecond: 1_000, secondsLeft: null });
  expect(known(1_000, 12_000)?.secondsLeft).toBeNull();
});

test('the rate follows a change within seconds, and stays above zero between rare transactions', () => {
  const look = watch(1_000_000);
  for (let second = 0; second <= 10; second += 1) look(1_000, second * 10_000);
  const rates = Array.from(
    { length: 16 },
    (_, at) => look(1_000, 100_000 + Math.floor(at / 4) * 1_000)?.perSecond,
  );
  for (const rate of rates.slice(4)) expect(rate).toSatisfy((value: number) => value > 100 && value < 400);
});

test('names the limit that took most of the time', async () => {
  const load = loadMonitorOf(settings);
  await load.batchSize(1_000_000);
  const limitAfter = (spend: () => void) => {
    const look = watch(null);
    look(0, 0);
    spend();
    return look(1_000, 100)?.limitedBy;
  };
  expect(limitAfter(() => (time.activeMs += 800))).toBe('console');
  expect(limitAfter(() => (load.waitedMs += 800))).toBe('members');
  expect(limitAfter(() => (pacesOf(settings).writes.heldMs += 800))).toBe('clients');
  expect(limitAfter(() => (time.activeMs += 400))).toBeNull();
  load.isShortened = true;
  expect(limitAfter(() => (time.activeMs += 600))).toBe('clients');
  expect(limitAfter(() => (time.activeMs += 900))).toBe('console');
  load.isShortened = false;
});
