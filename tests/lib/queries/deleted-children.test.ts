import { expect, test } from 'vitest';
import { nextLingering, type LingeringList } from '@/lib/queries/deleted-children';

const listOf = (...names: string[]): LingeringList => ({ names, deleted: new Map() });

test('a deleted child keeps its place until its update expires', () => {
  const first = nextLingering(listOf('a', 'b', 'c'), ['b', 'c', 'd'], 1, 0);
  expect(first.names).toEqual(['a', 'b', 'c', 'd']);
  const second = nextLingering(first, ['b', 'd'], 2, 0);
  expect(second.names).toEqual(['a', 'b', 'c', 'd']);
  expect([...second.deleted.keys()]).toEqual(['a', 'c']);
  expect(nextLingering(second, ['b', 'd'], 3, 1).names).toEqual(['b', 'c', 'd']);
  expect(nextLingering(second, ['b', 'd'], 3, 2)).toEqual(listOf('b', 'd'));
});

test('a child that is created again is listed once, and not as deleted', () => {
  const deleted = nextLingering(listOf('a', 'b'), ['b'], 1, 0);
  expect(nextLingering(deleted, ['a', 'b'], 2, 0)).toEqual(listOf('a', 'b'));
});

test('a drained queue leaves only a few rows', () => {
  const names = Array.from({ length: 1_000 }, (_, index) => `item-${index}`);
  expect(nextLingering(listOf(...names), [], 1, 0).names).toEqual(names.slice(0, 20));
});
