import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  patternMatchesPath,
  patternCoversSubtree,
  mayMatchDescendant,
  pathPattern,
  pathPatternError,
} from '@/lib/access/path-pattern';

describe('path pattern matching', () => {
  test.each<[string, readonly string[], readonly string[]]>([
    ['/app', ['/app'], ['/', '/app/x', '/apple', '/App']],
    ['/app/**', ['/app', '/app/x', '/app/x/y'], ['/', '/apple', '/apple/x', '/application/app']],
    ['/app/*', ['/app/x'], ['/app', '/app/x/y']],
    [
      '/app/*/secrets/**',
      ['/app/a/secrets', '/app/b/secrets/c/d'],
      ['/app/a', '/app/a/secretsx', '/app/secrets'],
    ],
    ['/**', ['/', '/x', '/x/y'], []],
    ['/', ['/'], ['/x']],
  ])('%s', (text, has, lacks) => {
    const pattern = pathPattern(text);
    expect(has.filter((path) => !patternMatchesPath(pattern, path))).toEqual([]);
    expect(lacks.filter((path) => patternMatchesPath(pattern, path))).toEqual([]);
  });

  test('a pattern covers a subtree only if it ends with /**', () => {
    expect(patternCoversSubtree(pathPattern('/app/**'), '/app/x')).toBe(true);
    expect(patternCoversSubtree(pathPattern('/app/x'), '/app/x')).toBe(false);
    expect(patternCoversSubtree(pathPattern('/app/**'), '/')).toBe(false);
  });

  test('mayMatchDescendant is true only for the ancestors of a match', () => {
    const pattern = pathPattern('/app/orders/live');
    expect(['/', '/app', '/app/orders'].every((path) => mayMatchDescendant(pattern, path))).toBe(true);
    expect(
      ['/app/orders/live', '/app/users', '/apps'].some((path) => mayMatchDescendant(pattern, path)),
    ).toBe(false);
  });

  test('mayMatchDescendant is true for every ancestor of any matching path', async () => {
    const name = fc.constantFrom('a', 'b', 'ab');
    const names = fc.array(name, { maxLength: 4 });
    const patterns = fc.tuple(fc.array(fc.oneof(name, fc.constant('*')), { maxLength: 4 }), fc.boolean());
    await fc.assert(
      fc.property(patterns, names, ([parts, isDeep], path) => {
        const pattern = pathPattern(
          `/${parts.join('/')}${isDeep ? (parts.length === 0 ? '**' : '/**') : ''}`,
        );
        if (!patternMatchesPath(pattern, `/${path.join('/')}`)) return;
        for (let depth = 0; depth < path.length; depth += 1)
          expect(mayMatchDescendant(pattern, `/${path.slice(0, depth).join('/')}`)).toBe(true);
      }),
    );
  });
});

test.each([
  ['app/**', 'does not start with /'],
  ['/app/', 'ends with /'],
  ['/app/../x', 'relative name'],
  ['/app-*', '* matches one whole name and cannot be part of "app-*"'],
  ['/**/secrets', '** is allowed only at the end'],
])('rejects %s with the error: %s', (text, why) => {
  expect(pathPatternError(text)).toContain(why);
});
