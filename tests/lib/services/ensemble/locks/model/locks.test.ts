import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { deadlocksOf } from '@/lib/services/ensemble/locks/model/deadlocks';
import { parseDump } from '@/lib/services/core/command-output/dump';
import { locksAmong } from '@/lib/services/ensemble/locks/model/ephemerals';
import {
  maySequenceOverflow,
  nextAfter,
  queuesOf,
  type Candidate,
} from '@/lib/services/ensemble/locks/model/queue';
import { compareSequence, recognise } from '@/lib/services/ensemble/locks/model/names';
import { parseWchp } from '@/lib/services/core/command-output/watches';

const uuid = '25f02f19-a4e2-4c2e-8421-8c532014ad12';
const hex = 'a3df6dd0e6e94e5cbc8d0ccc82f7d8a9';

test.each([
  [`_c_${uuid}-lock-0000000007`, 'curator', 'lock', false, 7],
  [`_c_${uuid}-latch-0000000001`, 'curator', 'latch', false, 1],
  [`_c_${uuid}-lease-0000000002`, 'curator', 'lease', false, 2],
  [`_c_${uuid}-__READ__0000000003`, 'curator', 'readWrite', true, 3],
  [`_c_${uuid}-__WRIT__0000000004`, 'curator', 'readWrite', false, 4],
  ['lock-0000000005', 'curator', 'lock', false, 5],
  [`_c_${hex}-lock-0000000006`, 'curator', 'lock', false, 6],
  [`${hex}__lock__0000000008`, 'kazoo', 'lock', false, 8],
  [`${uuid}__lock__0000000008`, 'kazoo', 'lock', false, 8],
  [`${hex}__rlock__0000000009`, 'kazoo', 'readWrite', true, 9],
  [`${uuid}-exclusive-lock-0000000012`, 'zoodeck', 'readWrite', false, 12],
  [`${uuid}-shared-lock-0000000013`, 'zoodeck', 'readWrite', true, 13],
  [`${hex}__party__`, 'kazoo', 'member', false, null],
  [hex, 'kazoo', 'lease', false, null],
  ['n_0000000010', 'plain', 'plain', false, 10],
  ['144115218547277831-host:8983_solr-n_0000000011', 'plain', 'plain', false, 11],
  ['lock--2147483648', 'curator', 'lock', false, -2147483648],
  ['controller', 'kafka', 'leader', false, null],
  ['ActiveStandbyElectorLock', 'hadoop', 'leader', false, null],
  ['serverUri=hive1.example:10000;version=3.1.3;sequence=0000000001', 'plain', 'member', false, 1],
  ['worker-0000000003', 'hive', 'member', false, 3],
])('recognises %s as %s: %s', (name, family, kind, reads, sequence) => {
  expect(recognise(name)).toEqual({ name, family, kind, reads, sequence });
});

// A timestamp suffix, as in the names of HBase region servers, is not a sequence number.
test.each([
  'rs2.prod,16020,1764460000000',
  'config',
  'n_000000001',
  'broker-1',
  '',
  `${hex}__lock__`,
  `_c_${uuid}-lock-1`,
])('"%s" matches no recipe', (name) => expect(recognise(name)).toBe(null));

test('sequence numbers that wrapped to negative sort after the largest one', () => {
  const given = [2_147_483_646, 2_147_483_647, -2_147_483_648, -2_147_483_647];
  expect([...given].reverse().sort(compareSequence)).toEqual(given);
});

// The ephemerals that kazoo created on Apache's server, as `dump` lists them.
const text = (name: string) =>
  readFileSync(new URL(`../../../core/command-output/apache-3.8.0/${name}.txt`, import.meta.url), 'utf8');
const [first, second, third, fourth] = [0, 1, 2, 3].map((last) => 0x100000e95a40000n + BigInt(last)) as [
  bigint,
  bigint,
  bigint,
  bigint,
];
function below(parent: string): Candidate[] {
  return [...parseDump(text('dump')).ephemerals].flatMap(([owner, paths]) =>
    paths
      .filter((path) => path.startsWith(`/locks/${parent}/`))
      .map((path) => ({ name: path.slice(`/locks/${parent}/`.length), owner, createdAt: 0 })),
  );
}
const [orders] = queuesOf(below('orders'));

test('a kazoo lock has a holder and an ordered queue that matches the watches', () => {
  expect(orders).toMatchObject({ family: 'kazoo', kind: 'lock' });
  expect(orders!.entries.map(({ owner, holds }) => [owner, holds])).toEqual([
    [first, true],
    [second, false],
    [third, false],
  ]);
  const watched = parseWchp(text('wchp'));
  for (const { owner, waitsFor } of orders!.entries.slice(1)) {
    expect(watched.get(`/locks/orders/${waitsFor}`)).toEqual([owner]);
  }
});

test('readers hold together, a writer waits for them, and a later reader for the writer', () => {
  const [ledger] = queuesOf(below('ledger'));
  expect(ledger).toMatchObject({ family: 'kazoo', kind: 'readWrite' });
  expect(ledger!.entries.map(({ owner, reads, holds }) => [owner, reads, holds])).toEqual([
    [first, true, true],
    [second, true, true],
    [third, false, false],
    [fourth, true, false],
  ]);
  const [one, two, writer, reader] = ledger!.entries;
  expect([writer!.waitsFor, reader!.waitsFor]).toEqual([two!.name, writer!.name]);
  expect(nextAfter(ledger!, one!.name)).toEqual([]);
  const only = queuesOf(below('ledger').filter(({ name }) => name !== two!.name))[0]!;
  expect(nextAfter(only, one!.name)).toEqual([writer!.name]);
});

test('latches and plain elections have one leader, and leases and parties have no queue', () => {
  expect(queuesOf(below('latch'))).toMatchObject([
    {
      family: 'curator',
      kind: 'latch',
      entries: [
        { owner: fourth, holds: true },
        { owner: third, holds: false },
      ],
    },
  ]);
  expect(queuesOf(below('election'))).toMatchObject([
    { family: 'plain', kind: 'plain', entries: [{ owner: fourth, holds: true }, { holds: false }] },
  ]);
  expect(queuesOf(below('seats'))).toMatchObject([
    { kind: 'lease', entries: [{ holds: true }, { holds: true }] },
  ]);
  expect(queuesOf(below('party'))).toMatchObject([{ kind: 'member', entries: [{ holds: true }] }]);
});

test('nextAfter returns the holder’s successor, and nothing for the last waiter', () => {
  const [holder, next, last] = orders!.entries;
  expect(nextAfter(orders!, holder!.name)).toEqual([next!.name]);
  expect(nextAfter(orders!, last!.name)).toEqual([]);
  expect(nextAfter(orders!, 'nobody')).toEqual([]);
});

test('persistent znodes are not treated as lock holders', () => {
  expect(queuesOf([{ name: 'task-0000000001', owner: 0n, createdAt: 0 }])).toEqual([]);
});

const held = (path: string, owners: readonly bigint[], kind = 'lock-') => ({
  path,
  queue: queuesOf(
    owners.map((owner, index) => ({ name: `${kind}000000000${index}`, owner, createdAt: 0 })),
  )[0]!,
});

test('finds a deadlock between two kazoo sessions', () => {
  const locks = ['left', 'right', 'orders'].map((name) => ({ path: name, queue: queuesOf(below(name))[0]! }));
  expect(deadlocksOf(locks)).toEqual([
    [
      { session: first, path: 'right' },
      { session: second, path: 'left' },
    ],
  ]);
});

test('finds a cycle of three sessions past an uninvolved waiter, and none in plain queues', () => {
  const circle = deadlocksOf([held('/a', [1n, 9n, 2n]), held('/b', [2n, 3n]), held('/c', [3n, 1n])]);
  expect(circle).toEqual([
    [
      { session: 1n, path: '/c' },
      { session: 3n, path: '/b' },
      { session: 2n, path: '/a' },
    ],
  ]);
  expect(deadlocksOf([held('/a', [1n, 2n]), held('/b', [1n, 2n])])).toEqual([]);
  expect(deadlocksOf([held('/a', [1n, 1n])])).toEqual([]);
});

test('a cycle between leader elections is not a deadlock', () => {
  expect(deadlocksOf([held('/a', [1n, 2n], 'n_'), held('/b', [2n, 1n], 'n_')])).toEqual([]);
});

const sessionsMany = 10_000;
/** Builds a queue from pairs of znode name prefix and session. */
const lineOf = (path: string, entries: readonly (readonly [prefix: string, session: number])[]) => ({
  path,
  queue: queuesOf(
    entries.map(([prefix, session], index) => ({
      name: `${prefix}${String(index).padStart(10, '0')}`,
      owner: BigInt(session),
      createdAt: 0,
    })),
  )[0]!,
});

test('finds a cycle through a queue of 10,000 sessions', () => {
  const long = lineOf(
    '/a',
    Array.from({ length: sessionsMany }, (_, index) => ['lock-', index + 1]),
  );
  expect(deadlocksOf([long])).toEqual([]);
  const other = lineOf('/b', [
    ['lock-', sessionsMany],
    ['lock-', 1],
  ]);
  expect(deadlocksOf([other, long])).toEqual([
    [
      { session: 1n, path: '/b' },
      { session: BigInt(sessionsMany), path: '/a' },
    ],
  ]);
});

test('10,000 writers that wait for 10,000 readers take little time and memory', () => {
  const entries = ['__READ__', '__WRIT__'].flatMap((kind, which) =>
    Array.from(
      { length: sessionsMany },
      (_, index) => [`_c_${uuid}-${kind}`, which * sessionsMany + index + 1] as const,
    ),
  );
  const both = lineOf('/rw', entries);
  expect(both.queue.entries.filter(({ holds }) => holds)).toHaveLength(sessionsMany);
  expect(deadlocksOf([both])).toEqual([]);
  const other = lineOf('/b', [
    ['lock-', 2 * sessionsMany],
    ['lock-', 1],
  ]);
  expect(deadlocksOf([both, other])).toHaveLength(1);
});

test('treats instances with properties in their names as members, not as a queue', () => {
  const instance = (host: string, sequence: string) => ({
    name: `serverUri=${host}:10000;version=3.1.3;sequence=${sequence}`,
    owner: 1n,
    createdAt: 0,
  });
  const [queue] = queuesOf([instance('hive1', '0000000001'), instance('hive2', '0000000002')]);
  expect(queue).toMatchObject({ kind: 'member', entries: [{ holds: true }, { holds: true }] });
});

test('derives each lock and its holder from one dump, and finds no waiters in a registry', () => {
  const held = locksAmong(parseDump(text('dump')).ephemerals, (path) => path);
  const orders = held.find(({ path }) => path === '/locks/orders')!.queue;
  expect(orders.entries.map(({ owner, holds }) => [owner, holds])).toEqual([
    [first, true],
    [second, false],
    [third, false],
  ]);
  const registry = [1, 2].map(
    (n) => `/hiveserver2/serverUri=hive${n}.example:10000;version=3.1.3;sequence=000000000${n}`,
  );
  const [one] = locksAmong(new Map([[1n, registry]]), (path) => path);
  expect(one!.queue).toMatchObject({ kind: 'member', entries: [{ holds: true }, { holds: true }] });
  expect(locksAmong(new Map([[1n, registry]]), () => null)).toEqual([]);
});

test.each([
  ['0000000001', false],
  ['1610612736', true],
  ['-2147483648', true],
])('a queue with sequence number %s may overflow: %s', (number, expected) => {
  const [queue] = queuesOf([{ name: `_c_${uuid}-lock-${number}`, owner: 1n, createdAt: null }]);
  expect(maySequenceOverflow(queue!)).toBe(expected);
});
