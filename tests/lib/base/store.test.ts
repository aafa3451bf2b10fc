import { expect, test } from 'vitest';
import { Listeners, Store } from '@/lib/base/store';

test('listeners get each event in the order in which they subscribed, until they unsubscribe', () => {
  const listeners = new Listeners<number>();
  const calls: string[] = [];
  const unsubscribe = listeners.subscribe((event) => calls.push(`a${event}`));
  listeners.subscribe((event) => calls.push(`b${event}`));
  listeners.notify(1);
  unsubscribe();
  unsubscribe();
  listeners.notify(2);
  expect(calls).toEqual(['a1', 'b1', 'b2']);
  expect(listeners.size).toBe(1);
});

test('a listener that is removed during an event does not get it, and the others do', () => {
  const listeners = new Listeners();
  const calls: string[] = [];
  const removeFirst = listeners.subscribe(() => {
    removeFirst();
    removeSecond();
  });
  const removeSecond = listeners.subscribe(() => calls.push('second'));
  listeners.subscribe(() => calls.push('third'));
  listeners.notify();
  expect(calls).toEqual(['third']);
});

test('a store notifies only of another value, which its listeners can already read', () => {
  const store = new Store(0);
  const { get, subscribe } = store;
  const seen: number[] = [];
  subscribe(() => seen.push(get()));
  for (const value of [0, 1, 1, NaN, NaN, 2]) store.set(value);
  expect(seen).toEqual([1, NaN, 2]);
  expect(store.initial).toBe(0);
});

test('all listeners end with the last value if one of them changes it', () => {
  const store = new Store(0);
  let seen = 0;
  store.subscribe(() => store.set(Math.min(store.get(), 10)));
  store.subscribe(() => (seen = store.get()));
  store.set(11);
  expect([store.get(), seen]).toEqual([10, 10]);
});
