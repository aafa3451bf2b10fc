import type { LookupFunction } from 'node:net';
import { expect, test } from 'vitest';
import { AddressTurns, ReachedAddresses, sharedLookup } from '@/lib/client/lookup';

test('concurrent lookups of the same name share one DNS query', () => {
  const asked: string[] = [];
  const answers: (() => void)[] = [];
  const resolve: LookupFunction = (hostname, _options, callback) => {
    asked.push(hostname);
    answers.push(() => callback(null, '10.0.0.1', 4));
  };
  const lookup = sharedLookup(resolve);
  const reported: unknown[] = [];
  for (let attempt = 0; attempt < 50; attempt += 1) {
    lookup('slow.example', {}, (error, address) => reported.push(error ?? address));
  }
  lookup('other.example', {}, (error, address) => reported.push(error ?? address));
  lookup('slow.example', { all: true }, (error, address) => reported.push(error ?? address));
  expect(asked).toEqual(['slow.example', 'other.example', 'slow.example']);
  for (const answer of answers.splice(0)) answer();
  expect(reported).toHaveLength(52);
  lookup('slow.example', {}, () => undefined);
  expect(asked).toHaveLength(4);
});

test('returns the addresses of a name in round-robin order', () => {
  const addresses = [
    { address: '10.0.0.1', family: 4 },
    { address: 'fd00::2', family: 6 },
  ];
  const resolve = ((_hostname, _options, callback) => callback(null, addresses)) as LookupFunction;
  const turns = new AddressTurns(resolve);
  const counts: number[] = [];
  const given: unknown[] = [];
  const ask = turns.lookup((count) => counts.push(count));
  for (let attempt = 0; attempt < 3; attempt += 1)
    ask('members.example', {}, (_error, address, family) => given.push([address, family]));
  expect(given).toEqual([
    ['10.0.0.1', 4],
    ['fd00::2', 6],
    ['10.0.0.1', 4],
  ]);
  expect(counts).toEqual([2, 2, 2]);
});

test('the address that was reached last is dialled first', () => {
  const all = [
    { address: '10.0.0.1', family: 4 },
    { address: '10.0.0.2', family: 4 },
  ];
  const addresses = new ReachedAddresses((_name, _options, callback) => callback(null, all));
  const order: unknown[] = [];
  const ask = () => addresses.lookup('zk', { all: true }, (_error, answer) => order.push(answer));
  ask();
  addresses.note('zk', '10.0.0.2');
  ask();
  expect(order).toEqual([all, [all[1], all[0]]]);
});
