import { expect, test } from 'vitest';
import { expandSubtrees } from '@/components/tree/expand-subtree';
import type { ChildSummary } from '@/lib/api/znodes';

/** Expands a tree with the given number of children at each level. */
async function expand(widths: readonly number[], stopAt?: string) {
  const widthOf = (path: string): number => widths[path.split('/').length - 2] ?? 0;
  const controller = new AbortController();
  const counts = { lists: 0, stats: 0, active: 0, peak: 0 };
  const isComplete = await expandSubtrees(['/a'], {
    signal: controller.signal,
    async open(path) {
      counts.lists += 1;
      counts.peak = Math.max(counts.peak, (counts.active += 1));
      await Promise.resolve();
      counts.active -= 1;
      if (path === stopAt) controller.abort();
      return Array.from({ length: widthOf(path) }, (_, index) => String(index));
    },
    async stats(path, names) {
      counts.stats += names.length;
      return names.map(
        (name) => ({ name, fault: null, stat: { numChildren: widthOf(`${path}/${name}`) } }) as ChildSummary,
      );
    },
  });
  return { isComplete, ...counts };
}

test.each([
  ['lists no leaves', [3, 2], { isComplete: true, lists: 4, stats: 9 }],
  ['opens 50 folders, 4 at a time', [80, 1], { isComplete: false, lists: 50, peak: 4 }],
  ['leaves huge folders closed', [2, 100_000], { isComplete: false, lists: 1 }],
  ['reads 1,000 Stats', [5_000], { isComplete: false, stats: 1_000 }],
])('an expansion %s', async (_, widths, expected) => {
  expect(await expand(widths)).toMatchObject(expected);
});

test('a stopped expansion opens no more folders', async () => {
  expect(await expand([3, 2], '/a')).toMatchObject({ lists: 1 });
});
