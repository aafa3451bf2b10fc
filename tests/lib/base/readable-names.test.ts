import { expect, test } from 'vitest';
import { differenceOf, nameHas, readableName } from '@/lib/base/readable-names';

const provider = (host: number) =>
  `dubbo%3A%2F%2F10.0.0.${host}%3A20880%2Fcom.example.OrderService%3Fapplication%3Dorders%26side%3Dprovider`;

test.each([
  [provider(21), 'dubbo://10.0.0.21:20880/com.example.OrderService?application=orders&side=provider'],
  ['hm1.example,16020,1766489040000', 'hm1.example:16020 2025-12-23 11:24:00'],
  ['backup-1766489040000', 'backup-2025-12-23 11:24:00'],
  ['%E7%BB%B4%E6%8A%A4', '维护'],
  ['100%zz', '100%zz'],
  ['%ff', '%ff'],
  ['lock-0000000012', 'lock-0000000012'],
  ['1766489040000123', '1766489040000123'],
])('displays %s as %s', (name, wanted) => {
  expect(readableName(name)).toBe(wanted);
});

test('a filter matches both the stored and the decoded name', () => {
  expect(nameHas(provider(21), '10.0.0.21:20880')).toBe(true);
  expect(nameHas(provider(21), '%3a20880')).toBe(true);
  expect(nameHas(provider(21), '10.0.0.22')).toBe(false);
});

test('finds the first and last word in which a name differs from its siblings', () => {
  const names = [21, 22].map((host) => readableName(provider(host)));
  expect(names[0]!.slice(differenceOf(names[0]!, names)!.first)).toMatch(/^10\.0\.0\.21:20880/);
  const many = ['east-service-a-node-1', 'east-service-a-node-2', 'east-service-b-node-1'];
  expect(differenceOf(many[0]!, many)).toEqual({ first: 13, last: 20 });
  expect(differenceOf('config', ['config', 'locks', 'con'])).toBeNull();
});

test('does not decode a name that would look like a path or hide characters', () => {
  for (const name of ['%2e%2e%2f%00', 'a%2Fb', 'a%E2%80%AEb', '%zz']) expect(readableName(name)).toBe(name);
  expect(readableName('a%20b')).toBe('a b');
});
