import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ClientNames } from '@/lib/queries/client-names';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const keyOf = (index: number): string => JSON.stringify({ session: `0x${index + 1}` });

function page() {
  const server = { sizes: [] as number[], pending: false, isDown: false };
  const store = new ClientNames(async (clients) => {
    server.sizes.push(clients.length);
    const names = clients.map(({ session }) => [
      { source: 'user' as const, name: `user ${session}`, origin: null },
    ]);
    return server.isDown ? null : { names, pending: server.pending };
  });
  const show = (count: number, listener = () => undefined) =>
    Array.from({ length: count }, (_, index) => store.subscribe(keyOf(index), listener));
  return { server, store, show };
}

test('hundreds of names share one request, and polling stops when none is subscribed', async () => {
  const { server, store, show } = page();
  const listener = vi.fn();
  const ends = [...show(600, listener), ...show(600)];
  await vi.advanceTimersByTimeAsync(1_000);
  expect(server.sizes).toEqual([600]);
  expect(store.get(keyOf(6))).toMatchObject([{ name: 'user 0x7' }]);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(server.sizes).toEqual([600, 600]);
  expect(listener).toHaveBeenCalledTimes(600);
  for (const end of ends) end();
  await vi.advanceTimersByTimeAsync(120_000);
  expect(server.sizes).toHaveLength(2);
});

test('splits a list that the route would reject', async () => {
  const { server, show } = page();
  show(1_200);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(server.sizes).toEqual([1_000, 200]);
});

test('polls again soon while DNS lookups are pending, and keeps the names if a request fails', async () => {
  const { server, store, show } = page();
  server.pending = true;
  show(1);
  await vi.advanceTimersByTimeAsync(1_000);
  server.isDown = true;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(server.sizes).toEqual([1, 1]);
  expect(store.get(keyOf(0))).toHaveLength(1);
});
