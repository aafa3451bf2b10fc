import { expect, test } from 'vitest';
import { coverOf } from '@/lib/services/tree/live/covers';

const many = (folder: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${folder}/${index}`);

test('the deepest znode that is above enough of them stands for many', () => {
  expect(coverOf([...many('/app/config', 50), ...many('/other', 10)])).toBe('/app/config');
  expect(coverOf(many('/a', 9).flatMap((folder) => many(folder, 3)))).toBe('/a');
});

test('where they are scattered, only the root is above all', () => {
  expect(coverOf(Array.from({ length: 100 }, (_, index) => `/scattered-${index}/znode`))).toBe('/');
});
