import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { distinctNames } from '@/components/ui/neighbours';
import { summaryName } from '@/lib/base/readable-names';
import { confirms, nameToType } from '@/lib/base/typed-name';
import { visibleName } from '@/lib/base/visible-name';

test.each([
  ['orders ', 'orders␣'],
  ['/a /b/  c', '/a␣/b/␣␣c'],
  ['a  b', 'a␣␣b'],
  ['orders\u00a0', 'ordersU+00A0'],
  ['ord\u200ders', 'ordU+200Ders'],
  ['\u043erders', 'U+043Erders'],
  ['cafe\u0301', 'cafe\u0301[NFD]'],
  ['/cafe\u0301/\u212b', '/cafe\u0301[NFD]/\u212b[not NFC]'],
])('%j is shown as %j', (name, shown) => {
  expect(visibleName(name)).toBe(shown);
});

test.each(['café', 'price list', 'host / port', 'заказы-eu', '订单', '5μs', '👨‍👩‍👧', '❤️', 'می‌خواهم', '한글'])(
  '%j is shown unchanged',
  (name) => {
    expect(visibleName(name)).toBe(name);
  },
);

const pieces = ['a', 'o', 'e', '\u00e9', '\u0301', ' ', '%20', '%6f', '%6F', '\u00a0', '\u200b', '\u200d'];
const names = fc.array(fc.constantFrom(...pieces), { maxLength: 3 }).map((parts) => `n${parts.join('')}`);
/** Approximates how a text looks on screen. */
const seen = (text: string) =>
  text
    .replace(/\u00a0/g, ' ')
    .replace(/\u200b/g, '')
    .normalize()
    .trim();

const shownOf = (name: string) => ({ path: name, stored: [name], shown: [summaryName(name)] });
const distinctName = (name: string, siblings: readonly string[]) =>
  distinctNames(shownOf(name), siblings.map(shownOf))[0]!;

test('no two siblings look the same', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(names, { minLength: 2, maxLength: 40 }), (siblings) => {
      const shown = siblings.map((name) => seen(visibleName(distinctName(name, siblings))));
      expect(new Set(shown).size).toBe(siblings.length);
    }),
    { seed: 48, numRuns: 300 },
  );
});

test('shows milliseconds for siblings that fall in the same second', () => {
  const siblings = ['job-1766489040001', 'job-1766489040002', 'job-1766489041000'];
  expect(siblings.map((name) => distinctName(name, siblings))).toEqual([
    'job-2025-12-23 11:24:00.001',
    'job-2025-12-23 11:24:00.002',
    'job-2025-12-23 11:24:01',
  ]);
});

test.each([
  ['orders ', 'orders'],
  [' orders', 'orders'],
  ['orders\u00a0', 'orders'],
  ['new\u00a0 orders', 'new orders'],
  ['or\u200bders\u202e', 'orders'],
  ['cafe\u0301', 'caf\u00e9'],
])('deleting %j is confirmed by typing %j or pasting the name', (name, typed) => {
  expect(nameToType(name)).toBe(typed);
  expect([typed, name, `${typed}s`, ''].map((text) => confirms(text, typed))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test.each([' ', '\u200b', '\u043erders'])('%j cannot be typed', (name) => {
  expect(nameToType(name)).toBeNull();
});
