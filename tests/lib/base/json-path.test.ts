import { expect, test } from 'vitest';
import { parseJsonPath } from '@/lib/api/check-grammar';
import { parseFieldPattern } from '@/lib/data/compare/field-pattern';

test.each(['$.a.b', `$['a']['b']`, '$["a"]["b"]', '$.a["b"]'])(
  'checks and comparison rules both read %s',
  (path) => {
    expect(parseJsonPath(path)).toEqual(['a', 'b']);
    expect(parseFieldPattern(path)?.names).toEqual(['a', 'b']);
  },
);

test.each(['', 'a.b', '$..a', '$.a[', '$[x]', `$['a"]`])('both refuse %j', (path) => {
  expect([parseJsonPath(path), parseFieldPattern(path)]).toEqual([null, null]);
});

test.each(['$.a[*]', '$.a.*'])('only a comparison rule can have the wildcard in %s', (path) => {
  expect(parseJsonPath(path)).toBe(null);
  expect(parseFieldPattern(path)?.names).toEqual(['a', null]);
});
