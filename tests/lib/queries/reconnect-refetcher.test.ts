import { QueryObserver } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ApiError, type ApiErrorCode } from '@/lib/api/errors';
import { newQueryClient } from '@/lib/queries/client';
import { ReconnectRefetcher } from '@/lib/queries/reconnect-refetcher';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function page() {
  const client = newQueryClient();
  const readAgain = new ReconnectRefetcher(client, 'one');
  const end = readAgain.start();
  /** Creates an active query that fails with `code` until that is set to null. */
  const shown = (cluster: string, code: ApiErrorCode) => {
    const query = { code: code as ApiErrorCode | null, reads: 0 };
    const observer = new QueryObserver(client, {
      queryKey: ['node', cluster, code],
      retry: false,
      queryFn: async () => {
        query.reads += 1;
        if (query.code !== null) throw new ApiError(query.code, 'no');
        return 'read';
      },
    });
    observer.subscribe(() => undefined);
    return { query, data: () => observer.getCurrentResult().data };
  };
  return { client, readAgain, end, shown };
}

test('refetches only the queries that failed without a session when the session reconnects', async () => {
  const { readAgain, shown, end } = page();
  const failed = shown('one', 'DISCONNECTED');
  const others = [shown('one', 'TOO_LARGE'), shown('two', 'DISCONNECTED')];
  await vi.advanceTimersByTimeAsync(60_000);
  expect(failed.query.reads).toBe(1);
  failed.query.code = null;
  readAgain.session({ state: 'connecting' });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(failed.query.reads).toBe(1);
  readAgain.session({ state: 'connected' });
  await vi.advanceTimersByTimeAsync(10);
  expect(failed.data()).toBe('read');
  expect(others.map(({ query }) => query.reads)).toEqual([1, 1]);
  end();
});

test('retries a query that fails after the reconnect, with growing delays', async () => {
  const { readAgain, shown, end } = page();
  readAgain.session({ state: 'connected' });
  const { query, data } = shown('one', 'DISCONNECTED');
  await vi.advanceTimersByTimeAsync(10);
  expect(query.reads).toBe(2);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(query.reads).toBeGreaterThan(15);
  expect(query.reads).toBeLessThan(35);
  query.code = null;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(data()).toBe('read');
  const { reads } = query;
  await vi.advanceTimersByTimeAsync(600_000);
  expect(query.reads).toBe(reads);
  end();
});

test('removes failed queries that no page shows, so that the next page fetches them', async () => {
  const { client, readAgain, end } = page();
  const queryKey = ['children', 'one', '/a'];
  await client.prefetchQuery({
    queryKey,
    queryFn: () => Promise.reject(new ApiError('DISCONNECTED', 'no')),
    retry: false,
  });
  readAgain.session({ state: 'connected' });
  await vi.advanceTimersByTimeAsync(10);
  expect(client.getQueryCache().find({ queryKey })).toBeUndefined();
  end();
});
