import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  absolutePath,
  ancestorPaths,
  isDescendant,
  isWithin,
  joinPath,
  nodeName,
  parentPath,
  pathDepth,
  pathError,
  pathNames,
  pathSuffix,
  relativePath,
  relativePathIfWithin,
} from '@/lib/protocol/path';

test.each(['/', '/a', '/a/b.c', '/a/.hidden', '/a/...', '/a b/c~', '/日本', '/\u00a0', '/a/b..'])(
  '%s is a valid path',
  (path) => {
    expect(pathError(path)).toBeNull();
  },
);

test.each([
  ['', 'empty'],
  ['a', 'start'],
  ['/a/', 'ends'],
  ['//', 'ends'],
  ['/a//b', 'empty name'],
  ['/.', 'relative'],
  ['/a/..', 'relative'],
  ['/a/./b', 'relative'],
  ['/a\0', 'null character'],
  ['/a\u0001', 'U+0001'],
  ['/a\u007f', 'U+007F'],
  ['/a\u009f', 'U+009F'],
  ['/a\ud800', 'U+D800'],
  ['/a\uf8ff', 'U+F8FF'],
  ['/a\ufff0', 'U+FFF0'],
])('rejects %j and gives the reason', (path, word) => {
  expect(pathError(path)).toContain(word);
});

test('joining the parent and the name of any valid path gives that path', async () => {
  await fc.assert(
    fc.property(fc.string({ maxLength: 20 }), (text) => {
      const path = `/${text}`;
      if (pathError(path) !== null || path === '/') return;
      expect(joinPath(parentPath(path), nodeName(path))).toBe(path);
      expect(path).not.toMatch(/\/\/|\/\.{1,2}(\/|$)|.\/$/);
    }),
    { numRuns: 500 },
  );
});

/** The names are prefixes of each other, because a comparison of text confuses `/a` with `/ab`. */
const nameLists = fc.array(fc.constantFrom('a', 'ab', 'a b', 'b', '日'), { maxLength: 4 });
const pathOf = (names: readonly string[]): string => `/${names.join('/')}`;
const seeded = { seed: 1, numRuns: 2000 };

test('the parts of a path agree with its list of names', async () => {
  await fc.assert(
    fc.property(nameLists, (names) => {
      const path = pathOf(names);
      expect(pathNames(path)).toEqual(names);
      expect(pathDepth(path)).toBe(names.length);
      expect(ancestorPaths(path)).toEqual(names.map((_, depth) => pathOf(names.slice(0, depth))));
      expect(nodeName(path)).toBe(names.at(-1) ?? '');
      expect(joinPath(path, 'c')).toBe(pathOf([...names, 'c']));
      expect(parentPath(pathOf([...names, 'c']))).toBe(path);
    }),
    seeded,
  );
});

test('isWithin and isDescendant compare whole names from the left', async () => {
  await fc.assert(
    fc.property(nameLists, nameLists, (names, rootNames) => {
      const path = pathOf(names);
      const root = pathOf(rootNames);
      const isPrefix = rootNames.every((name, at) => names[at] === name);
      expect(isWithin(path, root)).toBe(isPrefix);
      expect(isDescendant(path, root)).toBe(isPrefix && names.length > rootNames.length);
      expect(relativePathIfWithin(root, path)).toBe(isPrefix ? pathOf(names.slice(rootNames.length)) : null);
    }),
    seeded,
  );
});

test('relative and absolute paths convert in both directions', async () => {
  await fc.assert(
    fc.property(nameLists, nameLists, (rootNames, names) => {
      const root = pathOf(rootNames);
      const path = pathOf([...rootNames, ...names]);
      const suffix = names.map((name) => `/${name}`).join('');
      expect(relativePath(root, path)).toBe(pathOf(names));
      expect(pathSuffix(root, path)).toBe(suffix);
      expect(absolutePath(root, pathOf(names))).toBe(path);
      expect(absolutePath(root, suffix)).toBe(path);
    }),
    seeded,
  );
});
