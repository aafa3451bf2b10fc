import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isApiError } from '@/lib/api/errors';
import { groupsIn, userIn } from '@/lib/services/core/access/header-names';

/** Encodes text the way the bytes of an HTTP header arrive. */
const raw = (text: string) => Buffer.from(text).toString('latin1');
const nameOf = (value: string) => userIn('x-user', value, 40);

test.each([
  '张三',
  'Zoë 100%25',
  '山田\u3000太郎',
  'DOMAIN\\operator',
  '%E5%BC%A0%E4%B8%89',
  'operator%40example.com',
  '=?utf-8?q?Zo=C3=AB?=',
  '\ufeffadmin',
  'admin\u00a0',
])('the name %j stays as it is', (name) => {
  expect(nameOf(raw(name))).toBe(name);
  expect(groupsIn('x-groups', raw(`dev , ${name}`), ',')).toEqual(['dev', name]);
});

test.each([
  ['GBK', '\xd5\xc5\xc8\xfd', 'is not UTF-8. Configure the proxy to send names in UTF-8.'],
  ['Latin-1', 'Jos\xe9', 'is not UTF-8.'],
  ['a tab', 'ad\tmin', 'has a control character.'],
  ['a bidirectional override', raw('admin\u202e'), 'has a control character.'],
])('refuses a name with %s', (_, value, cause) => {
  expect(() => nameOf(value)).toThrow(`header x-user ${cause}`);
  expect(() => groupsIn('x-groups', `dev,${value}`, ',')).toThrow(`header x-groups ${cause}`);
});

test('does not shorten a long name', () => {
  expect(() => nameOf('a'.repeat(41))).toThrow('at most 40 characters; this one has 41');
});

test('an accepted name has exactly the bytes of its header', async () => {
  const bytes = fc.uint8Array({ minLength: 1, maxLength: 6 }).map((one) => String.fromCharCode(...one));
  const texts = fc.string({ unit: 'binary', minLength: 1 }).map(raw);
  await fc.assert(
    fc.property(fc.oneof(bytes, texts), (value) => {
      try {
        expect(raw(nameOf(value)!)).toBe(value);
      } catch (error) {
        if (!isApiError(error, 'BAD_REQUEST')) throw error;
      }
    }),
  );
});
