import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Fifo } from '@/lib/base/fifo';
import { ReadAhead } from '@/lib/base/read-ahead';

function queueOf(count: number): { queue: Fifo<number>; touched: number[]; take: () => number | undefined } {
  const queue = new Fifo<number>();
  for (let item = 0; item < count; item += 1) queue.push(item);
  const touched: number[] = [];
  const readAhead = new ReadAhead(queue, [(item) => touched.push(item)]);
  const take = (): number | undefined => {
    readAhead.advance();
    return queue.shift();
  };
  return { queue, touched, take };
}

test('touches each item of a long queue once, before it is taken', () => {
  const { touched, take } = queueOf(1000);
  for (let item = 0; item < 900; item += 1) {
    expect(take()).toBe(item);
    expect(touched[item]).toBe(item);
  }
  expect(touched.length).toBeLessThan(1000);
});

test('costs a short queue nothing', () => {
  const { queue, touched, take } = queueOf(10);
  while (queue.size > 0) take();
  expect(touched).toEqual([]);
});

test('never reads past the end of a queue that also grows, shrinks and is cleared', () => {
  const step = fc.tuple(fc.constantFrom('push', 'take', 'pop', 'clear'), fc.nat(100));
  fc.assert(
    fc.property(fc.array(step), (steps) => {
      const { queue, touched, take } = queueOf(70);
      const run = { push: () => queue.push(1), take, pop: () => queue.pop(), clear: () => queue.clear() };
      for (const [name, times] of steps) for (let done = 0; done < times; done += 1) run[name]();
      expect(touched).not.toContain(undefined);
    }),
  );
});
