import { expect, test } from 'vitest';
import { ConnectionFault, type ConnectionFaultKind } from '@/lib/client/faults';
import { retry, retryFor, type RetryOptions, retryTimes, retryWithBackoff } from '@/lib/client/retry';

const failing = (kind: ConnectionFaultKind, times: number, options: RetryOptions) => {
  let attempts = 0;
  const done = retry(
    () => {
      attempts += 1;
      return attempts > times ? Promise.resolve(attempts) : Promise.reject(new ConnectionFault(kind, kind));
    },
    { policy: retryTimes(2, 0), ...options },
  );
  return done.catch((error: Error) => `${attempts}: ${error.message}`);
};

test('retries unsent requests, and retries an unknown outcome only if that is safe', async () => {
  expect(await failing('disconnected', 2, {})).toBe(3);
  expect(await failing('disconnected', 3, {})).toBe('3: disconnected');
  expect(await failing('outcomeUnknown', 1, {})).toBe('1: outcomeUnknown');
  expect(await failing('outcomeUnknown', 1, { isRepeatable: true })).toBe(2);
  expect(await failing('closed', 1, { isRepeatable: true })).toBe('1: closed');
});

test('an abort signal cancels the retry delay', async () => {
  const giving = new AbortController();
  const waiting = retry(() => Promise.reject(new ConnectionFault('lost', 'lost')), {
    policy: retryTimes(1, 1_000_000),
    signal: giving.signal,
  });
  giving.abort(new Error('no longer'));
  await expect(waiting).rejects.toThrow('no longer');
});

test('policies limit attempts, limit time or back off exponentially', () => {
  expect([1, 2, 3].map((attempts) => retryTimes(2, 7)({ attempts, elapsedMs: 0 }))).toEqual([7, 7, null]);
  expect([0, 90, 91].map((elapsedMs) => retryFor(100, 10)({ attempts: 1, elapsedMs }))).toEqual([
    10,
    10,
    null,
  ]);
  const policy = retryWithBackoff({ times: 5, firstMs: 100, maxMs: 500, random: () => 1 });
  const pauses = [1, 2, 3, 4, 5, 6].map((attempts) => policy({ attempts, elapsedMs: 0 }));
  expect(pauses).toEqual([100, 200, 400, 500, 500, null]);
});
