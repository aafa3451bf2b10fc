import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { asActor, currentActor, backgroundActor, type Actor } from '@/lib/services/core/access/actor';
import { every, type Loop } from '@/lib/services/core/periodic/every';
import { startServices, type ServicesHost } from '../../../support/console-host';

let host: ServicesHost;
beforeEach(() => {
  host = startServices([]);
  vi.useFakeTimers({ now: 0 });
});
afterEach(async () => {
  vi.useRealTimers();
  await host.stop();
});

const lasting = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

test('each run begins one interval after the last one ended, however long runs take', async () => {
  const durations = fc.array(fc.integer({ min: 1, max: 500 }), { minLength: 1, maxLength: 8 });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 200 }), durations, async (interval, runs) => {
      const start = Date.now();
      const began = [] as number[];
      const loop = every('test', interval, () => lasting(runs[began.push(Date.now() - start) - 1]!));
      let end = 0;
      const expected = runs.map((ms) => (end += interval + ms) - ms);
      await vi.advanceTimersByTimeAsync(end);
      loop.stop();
      await vi.runAllTimersAsync();
      expect(began).toEqual(expected);
    }),
  );
});

test('an interval of null pauses the loop until runIn, which counts from the end of a run in progress', async () => {
  const began: number[] = [];
  const loop = every(
    'test',
    () => null,
    () => (began.push(Date.now()), lasting(50)),
  );
  await vi.advanceTimersByTimeAsync(1_000);
  expect([began, loop.isIdle]).toEqual([[], true]);
  loop.runIn(10);
  await vi.advanceTimersByTimeAsync(20);
  expect(loop.isIdle).toBe(false);
  loop.runIn(5);
  await vi.advanceTimersByTimeAsync(1_000);
  expect([began, loop.isIdle]).toEqual([[1_010, 1_065], true]);
});

test('a loop that is stopped during a run never runs again', async () => {
  const work = vi.fn(() => lasting(50));
  const loop = every('test', 10, work);
  await vi.advanceTimersByTimeAsync(20);
  loop.stop();
  loop.runIn(0);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(work).toHaveBeenCalledTimes(1);
});

test('a failing loop continues, and logs the same error once an hour', async () => {
  let message = 'disk full';
  const work = vi.fn(() => Promise.reject(new Error(message)));
  const loop = every('pruning', 60_000, work);
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect([work.mock.calls.length, host.warnings]).toEqual([60, ['pruningFailed']]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(host.warnings).toHaveLength(2);
  message = 'another error';
  await vi.advanceTimersByTimeAsync(120_000);
  expect(host.warnings).toHaveLength(3);
  loop.stop();
});

test('a loop that a request started does not keep the permissions of its user', async () => {
  vi.useRealTimers();
  const visitor: Actor = { address: '10.0.0.1', name: 'visitor', reason: null, person: null };
  const actor = await new Promise((resolve) => {
    const loop: Loop = asActor(visitor, () => every('test', 0, () => (loop.stop(), resolve(currentActor()))));
  });
  expect(actor).toBe(backgroundActor);
});
