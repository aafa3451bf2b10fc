import { expect, test } from 'vitest';
import { coverOf } from '@/lib/services/tree/live/covers';

const many = (folder: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${folder}/${index}`);

test('covers many znodes with the deepest ancestor of enough of them', () => {
  expect(coverOf([...many('/app/config', 50), ...many('/other', 10)])).toBe('/app/config');
  expect(coverOf(many('/a', 9).flatMap((folder) => many(folder, 3)))).toBe('/a');
});

test('covers scattered znodes with the root', () => {
  expect(coverOf(Array.from({ length: 100 }, (_, index) => `/scattered-${index}/znode`))).toBe('/');
});
