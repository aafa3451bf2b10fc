import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  accessPattern,
  accessPatternError,
  intersectPatterns,
  mayMatchDescendant,
  pathPattern,
  pathPatternError,
  pathPrefixSource,
  patternCoversSubtree,
  patternMatchesPath,
} from '@/lib/access/path-pattern';
import { intersectPermissions, permissionsOfRoles, type ClusterPermissions } from '@/lib/access/roles';
import { homePathOf, visibilityOf, visibleRoots } from '@/lib/access/visibility';
import { matchesReadablePath } from '@/lib/access/subtree-rules';
import { isDescendant, isWithin, joinPath } from '@/lib/protocol/path';

/** The model tries every path of a small tree, which is deeper than any pattern and has a name that none spells. */

const names = ['a', 'a.', 'a.b', 'ab', 'b', 'z'];
const below = (paths: readonly string[]): string[] =>
  paths.flatMap((path) => names.map((name) => joinPath(path, name)));
const shallowPaths = ['/', ...below(['/']), ...below(below(['/']))];
const allPaths = [...shallowPaths, ...below(below(below(['/'])))];

function matches(text: string, path: string): boolean {
  const source = text
    .replace(/\/\*\*$/, '(/.+)?')
    .replace(/(?<!\/)\.(?!\+)/g, '\\.')
    .replaceAll('*', '[^/]*');
  return new RegExp(`^${source === '/' ? '' : source}$`).test(path === '/' ? '' : path);
}

const matchedBy = (texts: readonly string[]): string[] =>
  allPaths.filter((path) => texts.some((text) => matches(text, path)));

const patternText = fc
  .tuple(
    fc.array(fc.constantFrom('a', 'ab', 'b', '*', 'a*', 'a.*', 'ab*', 'b*'), { maxLength: 2 }),
    fc.boolean(),
  )
  .map(([parts, isDeep]) => [...parts, ...(isDeep ? ['**'] : [])].join('/'))
  .map((text) => `/${text}`);
const roleTexts = fc.array(patternText, { minLength: 1, maxLength: 3 });
const runs = { numRuns: 100 };

function permissionsOf(texts: readonly string[]): ClusterPermissions {
  return permissionsOfRoles([
    { name: '', who: [], clusters: null, paths: texts.map(accessPattern), can: new Set(['read']) },
  ]);
}

function shownChildren(readable: readonly string[], path: string): string[] {
  return names.filter((name) => readable.some((one) => isWithin(one, joinPath(path, name))));
}

describe('patterns with prefixes agree with the model', () => {
  test('in matches, covered subtrees, ancestors and the hints for the recorder’s copy', async () => {
    const property = fc.property(patternText, (text) => {
      const pattern = accessPattern(text);
      const matched = matchedBy([text]);
      const isCovered = (path: string): boolean =>
        [path, ...below([path])].every((one) => matched.includes(one));
      const hint = new RegExp(pathPrefixSource('/c.h', pattern.names));
      expect(accessPatternError(text)).toBe(null);
      expect(allPaths.filter((path) => patternMatchesPath(pattern, path))).toEqual(matched);
      expect(shallowPaths.filter((path) => patternCoversSubtree(pattern, path))).toEqual(
        shallowPaths.filter(isCovered),
      );
      expect(shallowPaths.filter((path) => mayMatchDescendant(pattern, path))).toEqual(
        shallowPaths.filter((path) => matched.some((one) => isDescendant(one, path))),
      );
      expect(allPaths.filter((path) => hint.test(`/c.h${path}`))).toEqual(
        allPaths.filter((path) => matched.some((one) => isWithin(path, one))),
      );
    });
    await fc.assert(property, runs);
  });

  test('in intersections, also after their text is parsed again', async () => {
    const property = fc.property(patternText, patternText, (left, right) => {
      const both = intersectPatterns(accessPattern(left), accessPattern(right));
      const expected = matchedBy([left]).filter((path) => matches(right, path));
      expect(both === null).toBe(expected.length === 0);
      if (both === null) return;
      expect(accessPattern(both.text)).toEqual(both);
      expect(matchedBy([both.text])).toEqual(expected);
    });
    await fc.assert(property, runs);
  });

  test('in the visible children, the roots of walks and the start page', async () => {
    const property = fc.property(roleTexts, (texts) => {
      const visibility = visibilityOf(permissionsOf(texts));
      const readable = matchedBy(texts);
      const roots = visibleRoots(visibility, '/');
      const home = homePathOf(visibility) ?? '/';
      expect(shallowPaths.map((path) => visibility.visibleChildren(path, names))).toEqual(
        shallowPaths.map((path) => shownChildren(readable, path)),
      );
      expect(allPaths.filter((path) => visibility.showsName(path))).toEqual(
        allPaths.filter((path) => readable.some((one) => isWithin(one, path))),
      );
      expect(readable.filter((path) => !roots.some((root) => isWithin(path, root)))).toEqual([]);
      expect(readable.filter((path) => !isWithin(path, home))).toEqual([]);
    });
    await fc.assert(property, runs);
  });

  test('in the children that a token sees within its owner’s roles', async () => {
    const property = fc.property(roleTexts, roleTexts, (owner, limits) => {
      const both = visibilityOf(intersectPermissions(permissionsOf(owner), permissionsOf(limits)));
      const ofOwner = matchedBy(owner);
      const ofLimits = matchedBy(limits);
      expect(allPaths.filter((path) => both.sees(path))).toEqual(
        ofOwner.filter((path) => ofLimits.includes(path)),
      );
      expect(shallowPaths.map((path) => both.visibleChildren(path, names))).toEqual(
        shallowPaths.map((path) =>
          shownChildren(ofOwner, path).filter((name) => shownChildren(ofLimits, path).includes(name)),
        ),
      );
    });
    await fc.assert(property, runs);
  });
});

test.each(['/app/*-live', '/app/a*b/**', '/app/a**', '/app/*a*'])('%s is rejected', (text) => {
  expect(accessPatternError(text)).toContain('* must be a whole name or its last character');
});

test('outside of access rules, a name that ends with * is literal or an error', () => {
  const pattern = pathPattern('/topics/orders*/**');
  expect(patternMatchesPath(pattern, '/topics/orders*/0')).toBe(true);
  expect(patternMatchesPath(pattern, '/topics/orders-2/0')).toBe(false);
  expect(pathPatternError('/topics/orders*')).toContain('one whole name');
});

test('a protobuf rule with * applies to the children with a prefix', () => {
  const access = permissionsOf(['/shop/eu-*/totals']);
  const rules = ['/shop/*/totals', '/shop/eu-1/totals', '/shop/us-1/totals', '/shop/*/prices'];
  expect(rules.map((rule) => matchesReadablePath(access, rule))).toEqual([true, true, false, false]);
});
