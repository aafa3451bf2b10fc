import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Shape } from '@/components/node/value/open-value';
import { inStoredStyle, prettyPrintValue } from '@/components/node/value/pretty-print';

const edited = (shape: Shape, stored: string, edit: (shown: string) => string) =>
  inStoredStyle(shape, stored, edit(prettyPrintValue(shape, stored)!));

test.each([
  ['json', '{"a":1.10,"b":"\\/x","c":1e3}\r\n', '1e3', '2', '{"a":1.10,"b":"\\/x","c":2}\r\n'],
  ['json', '{"a": 1}', '1', '1,\n  "b": [\n1,\n2]', '{"a": 1, "b": [1, 2]}'],
  ['json', '{ "a" : 1, "b" : 2 }', ',\n  "b": 2', '', '{ "a" : 1 }'],
  ['json', '{"a":"x  y"}', 'y', 'y  z', '{"a":"x  y  z"}'],
  ['json', '{"a":"\\u7EF4"}', '维', '维护😀', '{"a":"\\u7EF4\\u62A4\\uD83D\\uDE00"}'],
  ['json', '{"a":"\\u00e9é","b":1}', '1', '"ü"', '{"a":"\\u00e9é","b":"ü"}'],
  ['json', '{\r\n\t"a": "\\u00e9"\r\n}', '"a"', ' "b"', '{\r\n\t "b": "\\u00e9"\r\n}'],
  ['json', '{"a":1,"b":2}', '1,', '1', '{"a":1"b":2}'],
  ['json', '{"a":1}', '1', '1 // one', '{\n  "a": 1 // one\n}'],
  ['json', '{"a":1}', '1', '1 2', '{\n  "a": 1 2\n}'],
  ['properties', '# 维\na=\\u7ef4\n', '=维', '=维护', '# 维\na=\\u7ef4\\u62a4\n'],
  ['xml', '<a> <b>1</b><c> </c></a>\n', '<c> </c>', '<c>  </c>\n  <d/>', '<a> <b>1</b><c>  </c><d/></a>\n'],
] as const)('%s %j keeps its style when %j becomes %j', (shape, stored, from, to, expected) => {
  expect(edited(shape, stored, (shown) => shown.replace(from, to))).toBe(expected);
});

const gap = fc.constantFrom('', '', ' ', '\t', '  ');
const scalar = fc.constantFrom(
  '1.10',
  '1E3',
  '-0',
  '144115218547277831123',
  'null',
  '"\\u00e9"',
  '"é"',
  '"\\/ ,"',
  '"\\\\u00e9"',
  '"\\ud83d\\ude00"',
  '"OLD"',
  '"\\u00E9 OLD é"',
  '{}',
  '[ ]',
);
const { irregular } = fc.letrec<{ irregular: string; value: string }>((tie) => ({
  value: fc
    .tuple(gap, fc.oneof({ maxDepth: 3 }, scalar, tie('irregular')), gap)
    .map((parts) => parts.join('')),
  irregular: fc
    .tuple(fc.array(tie('value'), { minLength: 1, maxLength: 6 }), fc.boolean(), gap)
    .map(([items, isList, space]) =>
      isList ? `[${items.join()}]` : `{${items.map((item, at) => `"k${at}"${space}:${item}`).join()}}`,
    ),
}));

test('changing some strings of irregular JSON alters only their bytes', async () => {
  await fc.assert(
    fc.property(irregular, (stored) => {
      expect(edited('json', stored, (shown) => shown.replaceAll('OLD', 'new text'))).toBe(
        stored.replaceAll('OLD', 'new text'),
      );
    }),
    { numRuns: 1_000 },
  );
});

test('saves any typed JSON on one line without changing its meaning', async () => {
  await fc.assert(
    fc.property(irregular, fc.array(fc.jsonValue({ stringUnit: 'binary' })), (stored, value) => {
      const saved = inStoredStyle('json', stored, JSON.stringify(value, null, 2));
      expect(JSON.stringify(JSON.parse(saved))).toBe(JSON.stringify(value));
      expect(saved).not.toContain('\n');
    }),
    { numRuns: 300 },
  );
});

test('edits at both ends of 500 KB alter only their bytes', () => {
  const routes = Array.from(
    { length: 10_000 },
    (_, at) => `{"from":"/r${at}",${at % 7 === 0 ? ' ' : ''}"to":"caf\\u00e9","weight":1.50}`,
  );
  const stored = `{"first":1,"routes":[${routes.join()}],"last":1}`;
  const edit = (text: string) => text.replace('"first"', '"added":[],"first"').replace('"last"', '"end"');
  expect(edited('json', stored, edit) === edit(stored)).toBe(true);
});
