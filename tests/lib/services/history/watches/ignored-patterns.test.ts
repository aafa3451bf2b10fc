import { expect, test } from 'vitest';
import { permissionsOfRoles } from '@/lib/access/roles';
import { visibilityOf } from '@/lib/access/visibility';
import { watchCovers } from '@/lib/api/watch-modes';
import type { StoredChange } from '@/lib/data/history/changes';
import { isWithin, joinPath } from '@/lib/protocol/path';
import { Root } from '@/lib/services/history/recorder/watching/roots';
import { reports } from '@/lib/services/history/watches/matching';
import { readableParts } from '@/lib/services/history/watches/readable-roots';
import { ignoredBelow } from '@/lib/services/history/watches/watch-path';
import { Random } from '../../../../sim/random';
import { loginWith } from '../../../../support/people';

const names = ['a', 'ab', 'a.b', 'b'];
const below = (path: string, depth: number): string[] => [
  path,
  ...(depth === 0 ? [] : names.flatMap((name) => below(joinPath(path, name), depth - 1))),
];
const tree = below('/', 4);
const listed = Object.fromEntries(tree.map((path) => [path, names]));

/** The model: a regular expression for the pattern and everything below it. */
function modelOf(patterns: readonly string[]): (path: string) => boolean {
  const sources = patterns.map((text) =>
    text
      .replace(/\/\*\*$/, '')
      .replaceAll('.', '\\.')
      .replaceAll('*', '[^/]*'),
  );
  const expressions = sources.map((source) => new RegExp(`^${source}(/|$)`));
  return (path) => path !== '/' && expressions.some((one) => one.test(path));
}

test('a watch reports and reads exactly the znodes that no typed pattern covers, under any role', () => {
  const random = new Random(118);
  const patternBelow = (path: string): string =>
    joinPath(
      path,
      Array.from({ length: random.int(1, 3) }, () => random.pick([...names, '*', 'a*', 'a.*'])).join('/'),
    ) + random.pick(['', '', '/**']);
  for (let round = 0; round < 300; round += 1) {
    const filter = { path: random.pick(['/', '/a', '/a/b']), mode: 'subtree' } as const;
    const typed = Array.from({ length: random.int(1, 4) }, () => patternBelow(filter.path));
    const paths = [random.pick(['/**', patternBelow('/')]), patternBelow('/')];
    const visibility = visibilityOf(
      permissionsOfRoles(loginWith([{ name: 'r', who: ['*'], on: { paths }, can: ['read'] }]).roles),
    );
    const watch = { ...filter, ignored: ignoredBelow(filter.path, typed), listed };
    const { roots: parts, isCut } = readableParts(visibility, watch);
    const roots = parts.map((part) => new Root({ ...part, isUnlimited: false }));
    const isLeftOut = modelOf(typed.filter((text) => text !== joinPath(filter.path, '*')));
    const wrong = tree.filter((path) => {
      const isWanted = isWithin(path, watch.path) && !isLeftOut(path);
      const isRead = roots.some((root) => root.covers(path));
      if (watchCovers(watch, { kind: 'set', path }) !== isWanted) return true;
      return isWanted ? visibility.sees(path) && !isRead : isRead;
    });
    expect([isCut, wrong], `${watch.path} ignores ${typed.join()} for ${paths.join()}`).toEqual([false, []]);
  }
});

test.each([
  [
    ['/d/a/consumers', '/d/*/consumers', '/d/a/providers'],
    ['/d/*/consumers', '/d/a/providers'],
  ],
  [['/d/com.a.*', '/d/com.*', '/d/com.b/x'], ['/d/com.*']],
  [['/d/a/**', '/d/a', '/d/a'], ['/d/a']],
  [
    ['/d/a', '/d/*', '/d/*/b'],
    ['/d/*', '/d/*/b', '/d/a'],
  ],
  [
    ['/d/a/*', '/d/*/a'],
    ['/d/*/a', '/d/a/*'],
  ],
])('%j is stored as %j', (typed, stored) => {
  expect(ignoredBelow('/d', typed)).toEqual(stored);
});

test('a `*` stays literal in the watched path, and inside a name', () => {
  const watch = { path: '/x*y', mode: 'subtree' } as const;
  const ignored = ignoredBelow(watch.path, ['/x*y/a*b', '/x*y/c*']);
  const covers = (name: string) => watchCovers({ ...watch, ignored }, { kind: 'set', path: `/x*y/${name}` });
  expect(['a*b', 'axb', 'c1'].filter(covers)).toEqual(['axb']);
});

test('missed children, whose names are unknown, are ignored only by a pattern for all children', () => {
  const missed = { kind: 'gap', thinned: 2, before: null } as StoredChange;
  const isReported = (pattern: string): boolean =>
    reports({ path: '/app', mode: 'subtree', ignored: [pattern] }, missed, '/app/locks');
  expect(['/app/locks/*', '/app/l*', '/app/locks/c*'].filter(isReported)).toEqual(['/app/locks/c*']);
});
