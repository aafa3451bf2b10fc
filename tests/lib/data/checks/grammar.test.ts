import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkOf, invalidCheckFieldsOf, checkFormOf } from '@/components/checks/check-form';
import { counterpart, parseAge, parseCount, parseValuePath } from '@/lib/api/check-grammar';
import { check } from '@/lib/api/checks';
import { valueMismatch } from '@/lib/data/checks/value';
import { parseConfigFile } from '@/lib/config/file';

test.each([
  ['2', '2'],
  ['= 2', '2'],
  ['>=2', '23'],
  [' > 2', '3'],
  ['<2', '01'],
  ['<=1', '01'],
  ['!=0', '123'],
  ['1..2', '12'],
])('the count %s allows %s', (text, allowed) =>
  expect([0, 1, 2, 3].filter(parseCount(text)!).join('')).toBe(allowed),
);

test('parses valid ages and JSON paths, and returns null for invalid ones', () => {
  expect(['5m', '1H 30m', '1.5s', '5', '5ms', '0s', '-1m'].map(parseAge)).toEqual([
    300_000,
    5_400_000,
    1_500,
    null,
    null,
    null,
    null,
  ]);
  expect(['$', `$.a[0]['b.c']`, '$..a', '$.*', 'a', '$[x]'].map(parseValuePath)).toEqual([
    [],
    ['a', 0, 'b.c'],
    null,
    null,
    null,
    null,
  ]);
});

test('a counterpart path replaces the pattern’s root or reuses the matched names', () => {
  expect(counterpart('/app/x/leader', '/app/*/leader', '/')).toBe('/x/leader');
  expect(counterpart('/app/$&/leader', '/app/*/leader', '/v2/*/master')).toBe('/v2/$&/master');
  expect(counterpart('/', '/', '/copy')).toBe('/copy');
});

test('treats JSON that is nested too deeply as invalid', () => {
  expect(valueMismatch('/a', '['.repeat(500_000), { json: '$.a' })?.en).toBe('The value of /a is not JSON');
});

test.each([
  ['1.10', '1.10', '1.1'],
  ['1.1', '1.1', '1.10'],
  ['0755', '0755', '755'],
  ['{ is: 1e3 }', '1e3', '1000'],
  ['{ isNot: 1.10 }', '1.1', '1.10'],
  ['{ json: $.v, is: 2.0 }', '{"v":2.0}', '{"v":2}'],
])('a configured check for %s passes on %s and fails on %s', (written, passing, failing) => {
  const text = `clusters:\n- { id: a, connect: 'zk:2181', checks: [{ name: a, path: /a, expect: { value: ${written} } }] }`;
  const expected = parseConfigFile('zoodeck.yaml', text).clusters![0]!.checks[0]!.expect.value!;
  expect([passing, failing].map((value) => valueMismatch('/a', value, expected) === null)).toEqual([
    true,
    false,
  ]);
});

test('a check that is opened and saved stays the same', () => {
  const before = check.parse({
    name: 'a',
    path: '/a/*',
    expect: { value: { is: 1, isNot: '' }, children: '>1' },
  });
  expect(checkOf(checkFormOf(before), before)).toEqual(before);
});

test('the form and the server agree on any text', async () => {
  const text = fc.string({
    unit: fc.constantFrom(...`/*$.[]'<=>15ma: `, 'a:/', '..'),
    minLength: 1,
    maxLength: 5,
  });
  await fc.assert(
    fc.property(fc.constantFrom('path', 'children', 'ageBelow', 'json', 'sameAs'), text, (field, typed) => {
      const made = checkOf({ ...checkFormOf(null), name: 'a', path: '/a/*', [field]: typed }, null);
      expect(check.safeParse(made).success).toBe(made.path !== '' && invalidCheckFieldsOf(made).length === 0);
    }),
    { seed: 3, numRuns: 5_000 },
  );
});
