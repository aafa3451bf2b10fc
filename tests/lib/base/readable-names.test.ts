import { expect, test } from 'vitest';
import { checksumOf } from '@/lib/base/name-checksum';
import { nameHas, readableName, readablePath } from '@/lib/base/readable-names';

const provider = (host: number) =>
  `dubbo%3A%2F%2F10.0.0.${host}%3A20880%2Fcom.example.OrderService%3Fapplication%3Dorders%26side%3Dprovider`;

test.each([
  [provider(21), 'dubbo://10.0.0.21:20880/com.example.OrderService?application=orders&side=provider'],
  ['hm1.example,16020,1766489040000', 'hm1.example:16020 2025-12-23 11:24:00'],
  ['backup-1766489040000', 'backup-2025-12-23 11:24:00'],
  ['%E7%BB%B4%E6%8A%A4', '维护'],
  ['node1766489040000', 'node2025-12-23 11:24:00'],
  [
    '1056d1880702488495fa36a81bef47c2__lock__0000000000',
    '1056d1880702488495fa36a81bef47c2__lock__0000000000',
  ],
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

test('a filter finds a checksum only with its sign', () => {
  const checksum = checksumOf(provider(21)).trim();
  expect(nameHas(provider(21), checksum)).toBe(true);
  expect(nameHas(provider(22), checksum)).toBe(false);
  expect(nameHas(provider(21), checksum.slice(1))).toBe(false);
});

test('does not decode a name that would look like a path or hide characters', () => {
  for (const name of ['%2e%2e%2f%00', 'a%2Fb', 'a%E2%80%AEb', '%zz']) expect(readableName(name)).toBe(name);
  expect(readableName('a%20b')).toBe('a b');
});

const dubbo = (url: string) =>
  encodeURIComponent(url.replace('?', '/com.example.OrderService?anyhost=true&'));

test.each([
  [provider(21), 'dubbo://10.0.0.21:20880'],
  [dubbo('tri://[::1]:50051?application=a&group=gray&version=2.0'), 'tri://[::1]:50051 gray 2.0'],
  [dubbo('consumer://10.0.0.5?application=shop&pid=7'), 'consumer://10.0.0.5 shop'],
  [dubbo('condition://0.0.0.0?name=canary&rule=a%3Db'), 'condition://0.0.0.0 canary'],
  [dubbo('dubbo://ann:secret@10.0.0.5:1?side=provider'), 'dubbo://10.0.0.5:1'],
  [encodeURIComponent(`http://a:80/orders?q=${'x'.repeat(99)}`), 'http://a:80/orders'],
  ['%41', 'A'],
  ['%2F'.repeat(200), `${'%2F'.repeat(16)}…${'%2F'.repeat(5)}`],
])('shortens %s to %s', (name, wanted) => {
  expect(readablePath(`/a/${name}`)).toBe(`/a/${wanted}`);
});

test('a readable path shows hidden characters, also decoded ones', () => {
  expect(readablePath('/a /b%20/c')).toBe('/a␣/b␣/c');
});
