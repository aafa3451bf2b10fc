import { expect, test } from 'vitest';
import { changesOf, exceeded, formOf, isInvalidLimit, limitsOf } from '@/components/quota/quota-form';

const none = { count: null, countHard: null, bytes: null, bytesHard: null };

test('limits survive a round trip through the form, and an empty field means no limit', () => {
  const limits = { ...none, count: 10, bytesHard: 2 ** 40 };
  expect(limitsOf(formOf(limits))).toEqual(limits);
  expect(limitsOf(formOf(null))).toEqual(none);
});

test('a limit must be an integer: 32-bit for znodes, a safe integer for bytes', () => {
  const form = formOf(null);
  for (const text of ['-1', '1.5', '1e3', 'x']) expect(limitsOf({ ...form, count: text })).toBeNull();
  expect(isInvalidLimit('countHard', '2147483647')).toBe(false);
  expect(isInvalidLimit('countHard', '2147483648')).toBe(true);
  expect(isInvalidLimit('bytes', '2147483648')).toBe(false);
  expect(isInvalidLimit('bytes', '9007199254740992')).toBe(true);
});

test('lists each changed limit, and the limits that are already exceeded', () => {
  const before = { ...none, count: 10, bytes: 100 };
  const after = { ...none, count: 10, bytes: 50, countHard: 2 };
  expect(changesOf(before, after)).toEqual([
    { name: 'countHard', from: null, to: 2 },
    { name: 'bytes', from: 100, to: 50 },
  ]);
  expect(exceeded(after, { count: 3, bytes: 50 })).toEqual(['countHard']);
  expect(exceeded(after, null)).toEqual([]);
});
