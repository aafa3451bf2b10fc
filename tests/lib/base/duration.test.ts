import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseDuration } from '@/lib/base/duration';

const unitMs = { ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5, w: 6048e5, y: 31_536e6 };
const units = Object.keys(unitMs) as (keyof typeof unitMs)[];

test('a duration is the sum of its terms, in any case and spacing', async () => {
  const terms = fc.array(fc.tuple(fc.nat(9_999), fc.constantFrom(...units)), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(terms, fc.constantFrom('', ' '), fc.boolean(), (all, gap, isUpper) => {
      const text = all.flat().join(gap);
      const sum = all.reduce((total, [count, unit]) => total + count * unitMs[unit], 0);
      expect(parseDuration(isUpper ? text.toUpperCase() : text, units)).toBe(sum);
    }),
  );
});

test('parses signs and fractions, and returns whole milliseconds', () => {
  expect(['-1s', '+2s', '-0s', '1.1s'].map((text) => parseDuration(text, units))).toEqual([
    -1e3, 2e3, 0, 1_100,
  ]);
});

test.each(['', '5', 's', '5x', '5ms', '1h 30', '1h-30m', '--1s', '1,5h', '5 min'])('rejects %j', (text) => {
  expect(parseDuration(text, ['s', 'm', 'h'])).toBe(null);
});
