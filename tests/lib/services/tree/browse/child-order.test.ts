import { expect, test } from 'vitest';
import { sortChildren } from '@/lib/services/tree/browse/child-order';

test('sorts numeric suffixes of any length as numbers and the rest as text', async () => {
  expect(await sortChildren(['10', '9', '1', '2'])).toEqual(['1', '2', '9', '10']);
  expect(await sortChildren(['lock-10000000000', 'lock-9999999999', 'lock-0000000001'])).toEqual([
    'lock-0000000001',
    'lock-9999999999',
    'lock-10000000000',
  ]);
  expect(await sortChildren(['b', 'a-2', 'a-10', 'a', 'B'])).toEqual(['B', 'a', 'a-2', 'a-10', 'b']);
  expect(await sortChildren(['x1', 'x01', 'x001'])).toEqual(['x001', 'x01', 'x1']);
});

test('compares suffixes beyond the safe integer range without losing precision', async () => {
  const names = ['n12345678901234567892', 'n12345678901234567891', 'n12345678901234567890'];
  expect(await sortChildren(names)).toEqual([...names].reverse());
});

test('sorts a long list in chunks without blocking the event loop', async () => {
  const count = 200_003;
  // Produces a shuffled order: the step shares no factor with the count.
  const names = Array.from({ length: count }, (_, index) => `n${(index * 7_919) % count}`);
  let others = 0;
  const other = setInterval(() => (others += 1), 1);
  const sorted = await sortChildren(names);
  clearInterval(other);
  expect(sorted).toHaveLength(count);
  expect(sorted.findIndex((name, index) => name !== `n${index}`)).toBe(-1);
  expect(others).toBeGreaterThan(2);
});
