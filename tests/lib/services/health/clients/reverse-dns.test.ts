import { setImmediate as settled } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ReverseDns } from '@/lib/services/health/clients/reverse-dns';

/** A cache whose lookups stay pending until the test resolves them. */
function cache() {
  const clock = { now: 0 };
  const asked: string[] = [];
  const open = new Map<string, (names: string[] | Error) => void>();
  const lookUp = (address: string) =>
    new Promise<string[]>((resolve, reject) => {
      asked.push(address);
      open.set(address, (names) => (names instanceof Error ? reject(names) : resolve(names)));
    });
  const dns = new ReverseDns(lookUp, () => clock.now, { cached: 2, queued: 2, concurrent: 2 });
  const answer = (address: string, names: string[] | Error) => settled(open.get(address)!(names));
  return { dns, clock, asked, answer };
}
const host = (number: number): string => `192.0.2.${number}`;

test('returns at once, looks an address up once, and serves the old name during a refresh', async () => {
  const { dns, clock, asked, answer } = cache();
  expect([dns.nameOf(host(1)), dns.nameOf(host(1))]).toEqual([undefined, undefined]);
  await answer(host(1), ['b.example', 'a.example']);
  expect(dns.nameOf(host(1))).toBe('a.example');
  expect(asked).toHaveLength(1);
  clock.now = 3_600_001;
  expect(dns.nameOf(host(1))).toBe('a.example');
  await answer(host(1), ['c.example']);
  expect(dns.nameOf(host(1))).toBe('c.example');
});

test('caches a failure, ignores invalid names, and does not look up loopback', async () => {
  const { dns, asked, answer } = cache();
  for (const address of [host(1), host(2)]) dns.nameOf(address);
  await answer(host(1), new Error('ENOTFOUND'));
  await answer(host(2), ['<b>not a name</b>']);
  expect([host(1), host(2), '127.0.0.1', '::1'].map((address) => dns.nameOf(address))).toEqual([
    null,
    null,
    null,
    null,
  ]);
  expect(asked).toEqual([host(1), host(2)]);
});

test('limits the running lookups, the queue and the cache', async () => {
  const { dns, asked, answer } = cache();
  for (let number = 1; number < 100; number += 1) dns.nameOf(host(number));
  expect(asked).toHaveLength(2);
  for (const number of [1, 2, 3, 4]) await answer(host(number), [`h${number}.example`]);
  expect(asked).toHaveLength(4);
  expect([4, 3, 2].map((number) => dns.nameOf(host(number)))).toEqual([
    'h4.example',
    'h3.example',
    undefined,
  ]);
});
