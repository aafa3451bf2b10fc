import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DeletedSubtrees, deletionSpanMs } from '@/lib/services/health/timeline/deleted-subtrees';

const deletion = (path: string, session: bigint, atMs = 0) => ({ path, session, atMs, before: undefined });
type Deletion = ReturnType<typeof deletion>;

function largeIn(oldestFirst: readonly Deletion[]): [string, number][] {
  const subtrees = new DeletedSubtrees<Deletion>();
  for (const one of oldestFirst.toReversed()) subtrees.add(one);
  return subtrees
    .large()
    .map(({ root, count }): [string, number] => [root.path, count])
    .sort(([left], [right]) => left.localeCompare(right));
}

test('each subtree of ten or more znodes is found once with its size, however the sessions interleave', async () => {
  const parentsOf = fc.array(fc.nat(), { maxLength: 25 });
  await fc.assert(
    fc.property(
      fc.array(parentsOf, { maxLength: 5 }),
      fc.iterator(fc.nat(), { minLength: Infinity }),
      (shapes, turns) => {
        const trees = shapes.map((parents, tree) => {
          // Each root's name begins with the previous one's.
          const paths = [`/app/${'a'.repeat(tree + 1)}`];
          parents.forEach((parent, index) => paths.push(`${paths[parent % paths.length]}/n${index}`));
          return paths;
        });
        const expected = trees.flatMap((paths) => (paths.length < 10 ? [] : [[paths[0], paths.length]]));
        const all: Deletion[] = [];
        while (trees.some((paths) => paths.length > 0)) {
          const left = trees.filter((paths) => paths.length > 0);
          const paths = left[turns.next().value! % left.length]!;
          all.push(deletion(paths.pop()!, BigInt(trees.indexOf(paths) + 1)));
        }
        expect(largeIn(all)).toEqual(expected);
      },
    ),
    { seed: 29 },
  );
});

test('ignores children that another session deleted or that were deleted long before', () => {
  const children = (session: bigint) =>
    Array.from({ length: 12 }, (_, index) => deletion(`/queue/${index}`, session));
  expect(largeIn([...children(1n), deletion('/queue', 1n)])).toEqual([['/queue', 13]]);
  expect(largeIn([...children(2n), deletion('/queue', 1n)])).toEqual([]);
  expect(largeIn([...children(1n), deletion('/queue', 1n, deletionSpanMs + 1)])).toEqual([]);
  expect(largeIn(children(1n))).toEqual([]);
});
