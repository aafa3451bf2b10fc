import { expect, test } from 'vitest';
import { ApiError } from '@/lib/api/errors';
import { ConsoleUnreachableError } from '@/lib/queries/fetcher';
import { runPollMs } from '@/lib/queries/run';

const delayOf = (state: string, error: Error | null = null, dataUpdateCount = 1) =>
  runPollMs({ data: { id: '1', state }, error, dataUpdateCount }, 400);

test('polls a run with a growing delay until it ends', () => {
  expect([1, 2, 3, 4, 5].map((count) => delayOf('running', null, count))).toEqual([50, 100, 200, 400, 400]);
  expect(delayOf('waiting')).toBe(50);
  for (const state of ['done', 'stopped', 'cancelled', 'failed']) expect(delayOf(state)).toBe(false);
});

test('keeps polling while the console is unreachable', () => {
  expect(delayOf('running', new ConsoleUnreachableError())).toBe(1_000);
  expect(delayOf('running', new ApiError('TIMEOUT', ''))).toBe(1_000);
});

test('stops polling a run that the console has dropped, or that the user may no longer read', () => {
  expect(delayOf('running', new ApiError('UNKNOWN_JOB', ''))).toBe(false);
  expect(delayOf('running', new ApiError('FORBIDDEN', ''))).toBe(false);
});
