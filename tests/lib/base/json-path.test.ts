import { expect, test } from 'vitest';
import { parseValuePath } from '@/lib/api/check-grammar';
import { parseFieldPattern } from '@/lib/data/compare/field-pattern';

test.each(['$.a.b', `$['a']['b']`, '$["a"]["b"]', '$.a["b"]'])(
  'checks and comparison rules both parse %s',
  (path) => {
    expect(parseValuePath(path)).toEqual(['a', 'b']);
    expect(parseFieldPattern(path)?.names).toEqual(['a', 'b']);
  },
);

test.each(['', 'a.b', '$..a', '$.a[', '$[x]', `$['a"]`])(
  'checks and comparison rules both reject %j',
  (path) => {
    expect([parseValuePath(path), parseFieldPattern(path)]).toEqual([null, null]);
  },
);

test.each(['$.a[*]', '$.a.*'])('only a comparison rule can have the wildcard in %s', (path) => {
  expect(parseValuePath(path)).toBe(null);
  expect(parseFieldPattern(path)?.names).toEqual(['a', null]);
});
