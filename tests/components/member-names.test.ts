import { expect, test } from 'vitest';
import { memberNamesOf } from '@/components/ui/member-names';

const { inText, nameOf } = memberNamesOf({
  '10.0.0.1:2181': 'zk1',
  '[fd00::2]:2181': 'zk2',
  'c.example:2181': 'c',
});

test.each([
  ['10.0.0.1:2181 is down: it refuses connections', 'zk1 is down: it refuses connections'],
  ['Cannot reach [fd00::2]:2181: no route', 'Cannot reach zk2: no route'],
  ['Down: 10.0.0.1:2181, c.example:2181.', 'Down: zk1, c.'],
  ['无法连接 10.0.0.1:2181、c.example:2181。', '无法连接 zk1、c。'],
])('“%s” gets short names', (text, expected) => {
  expect(inText(text)).toBe(expected);
});

test.each([
  '10.0.0.1:21810, 110.0.0.1:2181 and abc.example:2181',
  '10.0.0.1:2181,c.example:2181',
  'c.example:2181/kafka',
  '/brokers/10.0.0.1:2181',
  'zookeeper://10.0.0.1:2181',
  'server.1=10.0.0.1:2888:3888;10.0.0.1:2181',
])('“%s” stays as it is', (text) => {
  expect(inText(text)).toBe(text);
});

test('an address that is not listed keeps its text', () => {
  expect(['10.0.0.9:2181', 'constructor'].map(nameOf)).toEqual(['10.0.0.9:2181', 'constructor']);
});

test('fifteen members have fifteen styles, and a former member has none of them', () => {
  const addresses = Array.from({ length: 15 }, (_, index) => `host:${index}`);
  const { styleOf } = memberNamesOf(Object.fromEntries(addresses.map((address) => [address, address])));
  expect(new Set([...addresses, 'former:1'].map((address) => JSON.stringify(styleOf(address)))).size).toBe(
    16,
  );
});
