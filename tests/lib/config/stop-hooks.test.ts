import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StopHooks } from '@/lib/config/stop-hooks';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  const logged: object[] = [];
  const calls: string[] = [];
  const note = (fields: object) => void logged.push(fields);
  const record = (name: string) => () => void calls.push(name);
  return { hooks: new StopHooks({ info: note, warn: note, error: note }), logged, calls, record };
}

test('runs the hooks of a phase concurrently, and ends the phase before the next begins', async () => {
  const { hooks, logged, calls, record } = setUp();
  hooks.add('caches', record('cache'));
  hooks.add('databases', record('database'));
  hooks.add('connections', record('session'));
  hooks.add('work', () => new Promise((resolve) => setTimeout(resolve, 2_000)).then(record('slow job')));
  hooks.add('work', record('timer'));
  const stopped = hooks.run();
  await vi.advanceTimersByTimeAsync(1_999);
  expect(calls).toEqual(['timer']);
  await vi.advanceTimersByTimeAsync(1);
  expect(await stopped).toEqual([]);
  expect(calls).toEqual(['timer', 'slow job', 'session', 'database', 'cache']);
  expect(logged).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
});

test('logs hooks that throw or reject, and still calls the others', async () => {
  const { hooks, logged, calls, record } = setUp();
  const thrown = new Error('thrown');
  const rejected = new Error('rejected');
  hooks.add('work', () => {
    throw thrown;
  });
  hooks.add('databases', () => Promise.reject(rejected));
  hooks.add('databases', record('database'));
  expect(await hooks.run()).toEqual([thrown, rejected]);
  expect(calls).toEqual(['database']);
  expect(logged).toEqual([
    { event: 'stopHookFailed', phase: 'work', err: thrown },
    { event: 'stopHookFailed', phase: 'databases', err: rejected },
  ]);
});

test('closes the databases and ends within three seconds when a hook of every phase hangs', async () => {
  const { hooks, logged, calls, record } = setUp();
  const phases = ['work', 'connections', 'databases', 'caches'] as const;
  for (const phase of phases) hooks.add(phase, () => new Promise(() => undefined));
  hooks.add('databases', record('database'));
  const stopped = hooks.run().then(record('ended'));
  await vi.advanceTimersByTimeAsync(3_000);
  expect(calls).toEqual(['database', 'ended']);
  expect(logged).toEqual(phases.map((phase) => ({ event: 'stopPhaseTimedOut', phase, unfinished: 1 })));
  await stopped;
});

test('waits for a distant member’s reply if the work ended early', async () => {
  const { hooks, logged, calls, record } = setUp();
  hooks.add('connections', () => new Promise((resolve) => setTimeout(resolve, 800)).then(record('session')));
  hooks.add('databases', record('database'));
  const stopped = hooks.run();
  await vi.advanceTimersByTimeAsync(800);
  await stopped;
  expect(calls).toEqual(['session', 'database']);
  expect(logged).toEqual([]);
});

test('closes a database that an earlier phase opens, and calls no hook twice', async () => {
  const { hooks, calls, record } = setUp();
  hooks.add('work', () => hooks.add('databases', record('database')));
  await hooks.run();
  expect(calls).toEqual(['database']);
  await hooks.run();
  expect(calls).toEqual(['database']);
});
