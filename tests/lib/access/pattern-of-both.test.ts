import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  patternMatchesPath,
  patternCoversSubtree,
  pathPattern,
  intersectPatterns,
} from '@/lib/access/path-pattern';

const names = (choices: readonly string[]) => fc.array(fc.constantFrom(...choices), { maxLength: 4 });
const path = names(['a', 'b', 'c']).map((parts) => `/${parts.join('/')}`);
const pattern = fc.tuple(names(['a', 'b', '*']), fc.boolean()).map(([parts, isDeep]) => {
  const text = parts.map((part) => `/${part}`).join('');
  return pathPattern(isDeep ? `${text}/**` : text || '/');
});

test('the intersection of two patterns matches exactly the paths that both match', async () => {
  await fc.assert(
    fc.property(pattern, pattern, path, (left, right, at) => {
      const both = intersectPatterns(left, right);
      const again = both && pathPattern(both.text);
      expect(again).toEqual(both);
      expect(both !== null && patternMatchesPath(both, at)).toBe(
        patternMatchesPath(left, at) && patternMatchesPath(right, at),
      );
      expect(both !== null && patternCoversSubtree(both, at)).toBe(
        patternCoversSubtree(left, at) && patternCoversSubtree(right, at),
      );
    }),
    { numRuns: 2_000 },
  );
});
