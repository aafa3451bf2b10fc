import { expect, test } from 'vitest';
import { permissionsOfRoles } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import { watchCovers, watchScopes } from '@/lib/api/watch-modes';
import { reaches } from '@/lib/data/history/reader';
import { joinPath } from '@/lib/protocol/path';
import { partsMax, readableParts } from '@/lib/services/history/watches/readable-roots';
import { Random } from '../../../../sim/random';
import { loginWith } from '../../../../support/people';

const visibilityFor = (paths: readonly string[]) =>
  visibilityOf(
    permissionsOfRoles(loginWith([{ name: 'r', who: ['*'], on: { paths }, can: ['read'] }]).roles),
  );

const names = ['a', 'b', 'c'];
const below = (path: string, depth: number): string[] => [
  path,
  ...(depth === 0 ? [] : names.flatMap((name) => below(joinPath(path, name), depth - 1))),
];
const tree = below('/', 4);
const listed = Object.fromEntries(tree.map((path) => [path, names]));

test('the roots reach every readable znode of a watch, and of the others only the parents of readable lists', () => {
  const random = new Random(1);
  const pattern = (): string =>
    Array.from({ length: random.int(1, 3) }, () => `/${random.pick(['a', 'b', '*'])}`).join('') +
    random.pick(['', '/**']);
  for (let round = 0; round < 300; round += 1) {
    const patterns = Array.from({ length: random.int(1, 3) }, pattern);
    const visibility = visibilityFor(patterns);
    const watch = {
      path: random.pick(['/', '/a', '/a/b']),
      mode: random.pick(watchScopes),
      ignored: [],
      listed,
    };
    const { roots } = readableParts(visibility, watch);
    const wrong = tree.filter((path) => {
      const isWanted = watchCovers(watch, { kind: 'create', path });
      const isRead = roots.some((root) => reaches(root, path));
      if (visibility.sees(path)) return isRead !== isWanted;
      return isRead && !(isWanted && names.every((name) => visibility.sees(joinPath(path, name))));
    });
    expect(wrong, `${patterns.join()} ${watch.mode} ${watch.path}`).toEqual([]);
  }
});

test('ignored subtrees go to the root that has them, and too many parts are cut', () => {
  const watch = { path: '/', mode: 'subtree', ignored: ['/a/x', '/b'], listed: {} } as const;
  expect(readableParts(visibilityFor(['/a/**', '/b/**']), watch).roots).toEqual([
    { path: '/a', depth: Infinity, ignored: ['/a/x'] },
  ]);
  const many = { '/': Array.from({ length: partsMax + 1 }, (_, n) => `n${n}`) };
  const { roots, isCut } = readableParts(visibilityFor(['/*/x']), { ...watch, listed: many });
  expect([roots.length, isCut]).toEqual([partsMax - 1, true]);
});
