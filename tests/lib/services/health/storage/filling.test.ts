import { expect, test } from 'vitest';
import { fillingOf } from '@/lib/services/health/storage/filling';

const gib = 2 ** 30;
const volume = (total: number, free: number, freeInodes = 1e6) => ({
  totalBytes: total * gib,
  freeBytes: free * gib,
  inodes: { total: 1e6, free: freeInodes },
});
const hour = (freeAt: (minute: number) => number): number[] =>
  Array.from({ length: 61 }, (_, minute) => freeAt(minute) * gib);

test.each([
  ['a small volume that is 85 % full', volume(2, 0.3), [], 'space'],
  ['a small volume that the budget fills', volume(2, 0.6), [], undefined],
  ['a large volume that is 99 % full, with gigabytes free', volume(500, 5), [], undefined],
  ['a large volume with less than a gigabyte', volume(500, 0.9), [], 'space'],
  ['few inodes', volume(500, 400, 900), [], 'inodes'],
  ['a steady loss that lasts five more hours', volume(500, 50), hour((minute) => 60 - minute / 6), 'trend'],
  ['a steady loss that lasts two more days', volume(500, 50), hour((minute) => 51 - minute / 60), undefined],
  ['one large file', volume(500, 50), hour((minute) => (minute < 50 ? 400 : 50)), undefined],
  ['the first minutes after a start', volume(500, 50), hour((minute) => 110 - minute).slice(-20), undefined],
])('the warning about the disk, for %s', (_, now, trend, cause) => {
  expect(fillingOf(now, trend, false)?.cause).toBe(cause);
});

test('the warning does not end just above its limit', () => {
  expect([false, true].map((was) => fillingOf(volume(500, 1.05), [], was)?.cause)).toEqual([
    undefined,
    'space',
  ]);
});
