import { Resolver } from 'node:dns/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as client from '@/app/api/clusters/[cluster]/client/route';
import * as labels from '@/app/api/clusters/[cluster]/client-labels/route';
import * as names from '@/app/api/clusters/[cluster]/client-names/route';
import * as watches from '@/app/api/clusters/[cluster]/watches/route';
import type { ClientReference, KnownName } from '@/lib/api/clients';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost, installHost } from '@/lib/config/host';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { accounts } from '@/lib/services/core/access/accounts';
import { meter } from '@/lib/services/core/meter/meter';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { rememberClients } from '@/lib/services/health/clients/remember';
import { pruneClients } from '@/lib/services/health/clients/seen-store';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { noteClients } from '@/lib/services/history/recorder/session-clients';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, type CallOptions, type Handler } from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { serviceScenePerTest } from '../../../../support/service-scene';
import { until } from '../../../../support/wait';
import { dropSingleton } from '../../../../support/singletons';

// A broker also holds a lock of the orders, where Ann sees clients. Another client uses only the payroll.
const scene = serviceScenePerTest(
  'client-names',
  (port) => [cluster('a', [port], { chroot: '/prod', sessionTimeoutMs: 40_000 })],
  loginWith([
    { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['clients'] },
    { name: 'viewers', who: ['user:vera'], can: ['clients'] },
    { name: 'editors', who: ['user:eddie'], can: ['edit'] },
    { name: 'operators', who: ['user:olga'], can: ['all'] },
  ]),
);
const settings = () => consoleHost().settings.clusters[0]!;
const as = async <Route extends Handler>(
  who: string,
  handler: Route,
  method: string,
  options: CallOptions<Route> = {},
) => (await callRoute(handler, method, 'a', { ...options, headers: asUser(who) })).body;
const label = (range: string, text: string | null, who = 'olga') =>
  as(who, labels.PUT, 'PUT', { body: { range, label: text } });
const clientOf = (who: string, query: Record<string, string>) => as(who, client.GET, 'GET', { query });

async function namesOf(who: string, ...clients: ClientReference[]): Promise<string[][]> {
  const reply = await as(who, names.POST, 'POST', { body: { clients } });
  return reply.names.map((list: KnownName[]) => list.map(({ source, name }) => `${source}: ${name}`));
}

let readings = 0;
/** Each call passes a time one minute later, to bypass the cached reading. */
async function readSessions(): Promise<void> {
  await clusterSessions(settings()).fresh(Date.now() + 60_000 * (readings += 1));
  rememberClients(settings());
}

let broker: ZooKeeperClient;
let payroll: ZooKeeperClient;
const ids = { broker: '', payroll: '' };
beforeEach(async () => {
  readings = 0;
  broker = connectTo(scene.server.port, { sessionTimeoutMs: 40_000 });
  payroll = connectTo(scene.server.port, { sessionTimeoutMs: 40_000 });
  for (const path of [
    '',
    '/orders',
    '/payroll',
    '/kafka',
    '/kafka/admin',
    '/kafka/brokers',
    '/kafka/brokers/ids',
    '/kafka/brokers/topics',
  ])
    await scene.client.create(`/prod${path}`, null, openAcl, 'persistent');
  await broker.create('/prod/kafka/brokers/ids/3', Buffer.from('{}'), openAcl, 'ephemeral');
  await broker.create('/prod/orders/lock-', null, openAcl, 'ephemeralSequential');
  await broker.getData('/prod/orders', true);
  await payroll.create('/prod/payroll/lock-', null, openAcl, 'ephemeralSequential');
  const ownerOf = async (path: string) =>
    formatSessionId((await broker.exists(`${path}/lock-0000000000`)).value!.ephemeralOwner);
  Object.assign(ids, { broker: await ownerOf('/prod/orders'), payroll: await ownerOf('/prod/payroll') });
  const lenses = clusterLenses(settings());
  lenses.start();
  await until('Kafka is recognised', () => lenses.list().find(({ report }) => report !== null));
  lenses.stop();
  await as('olga', watches.POST, 'POST');
  await readSessions();
  noteClients(
    'a',
    [
      { session: '0x7', address: '192.0.2.9', user: 'deployer' },
      { session: '0x8', address: '2001:db8:0:0:0:0:0:8', user: null },
    ],
    1,
  );
});
afterEach(() => {
  for (const one of [broker, payroll]) one?.close();
});

test('names a session by its application and its user, without a request to the ensemble', async () => {
  const requests = () =>
    meter()
      .requestsOf('a')
      .filter(({ purpose }) => purpose !== 'probe')
      .map(({ total }) => total);
  const before = requests();
  expect(await namesOf('vera', { session: ids.broker }, { session: '0x7' }, { session: '0x99' })).toEqual([
    ['application: Kafka broker 3'],
    ['user: deployer'],
    [],
  ]);
  expect(await clientOf('vera', { session: BigInt(ids.broker).toString() })).toMatchObject({
    address: '127.0.0.1',
    sessions: [{ id: ids.broker, state: 'connected' }],
    ephemerals: { paths: ['/kafka/brokers/ids/3', '/orders/lock-0000000000'] },
    watches: { paths: ['/orders'] },
    locks: [{ path: '/orders', use: 'lock', holds: true }],
  });
  expect(requests()).toEqual(before);
  const found = await as('vera', watches.GET, 'GET', { query: { q: 'BROKER 3' } });
  expect(found.reading!.bySession).toMatchObject([{ id: ids.broker }]);
});

test('labels need edit and clients, match by the narrowest range, and are audited', async () => {
  for (const who of ['ann', 'vera', 'eddie'])
    expect((await label('10.0.0.0/8', 'x', who)).error!.code).toBe('FORBIDDEN');
  for (const [range, text] of [
    ['example.org', 'x'],
    ['10.0.0.1', ' '],
    ['10.0.0.1', 'x'.repeat(81)],
  ] as const)
    expect((await label(range, text)).error!.code).toBe('BAD_REQUEST');
  await label('192.0.2.77/24', 'Office');
  await label('::ffff:192.0.2.9', 'Build host');
  await label('2001:db8::/32', 'Lab');
  expect(
    await namesOf('vera', { session: '0x7' }, { address: '192.0.2.10:4711' }, { session: '0x8' }),
  ).toEqual([['label: Build host', 'user: deployer'], ['range: Office'], ['range: Lab']]);
  expect((await label('192.0.2.9', null)).labels).toMatchObject([
    { range: '2001:db8::/32' },
    { range: '192.0.2.0/24', by: 'olga' },
  ]);
  expect(await namesOf('vera', { session: '0x7' })).toEqual([['user: deployer', 'range: Office']]);
  const { audit } = accounts();
  expect(audit.between(...audit.range(), {}).slice(-2)).toMatchObject([
    { who: 'user:olga', act: 'labelClient', details: { range: '2001:db8::/32', label: 'Lab' } },
    { who: 'user:olga', act: 'unlabelClient', details: { range: '192.0.2.9', before: 'Build host' } },
  ]);
});

test('a user with part of the tree learns nothing about other clients or paths', async () => {
  await label('127.0.0.1', 'Laptop');
  await label('192.0.2.0/24', 'Office');
  expect(
    await namesOf(
      'ann',
      { session: ids.broker },
      { session: ids.payroll },
      { session: '0x7' },
      { address: '192.0.2.9' },
    ),
  ).toEqual([['label: Laptop'], [], [], []]);
  expect(Object.keys((await as('ann', names.GET, 'GET')).sessions)).toEqual([ids.broker]);
  expect((await as('ann', watches.GET, 'GET', { query: { q: 'kafka' } })).reading!.bySession).toEqual([]);
  const host = await clientOf('ann', { address: '127.0.0.1' });
  expect(host).toMatchObject({ total: 1, locksTotal: 1, ephemerals: { total: 1 } });
  expect(JSON.stringify(host)).not.toMatch(/kafka|payroll/i);
  const [hidden, absent] = await Promise.all(
    [ids.payroll, '0x99'].map((session) => clientOf('ann', { session })),
  );
  expect(JSON.stringify(hidden).replaceAll(ids.payroll, '0x99')).toBe(JSON.stringify(absent));
  expect((await clientOf('ann', { address: '192.0.2.9' })).total).toBe(0);
});

test('reverse DNS looks up only the addresses of clients, and only if it is enabled', async () => {
  await label('2001:db8::/32', 'Lab');
  const asked: string[] = [];
  dropSingleton('reverseDns');
  const reverse = vi
    .spyOn(Resolver.prototype, 'reverse')
    .mockImplementation(async (address) => (asked.push(address), ['lab-8.example']));
  const host = consoleHost();
  const body = { clients: [{ address: '[2001:db8::8]:4711' }, { address: '198.51.100.1' }] };
  try {
    expect((await as('vera', names.POST, 'POST', { body })).pending).toBe(false);
    installHost({ ...host, settings: { ...host.settings, reverseDns: true } });
    expect((await as('vera', names.POST, 'POST', { body })).pending).toBe(true);
    expect(await namesOf('vera', ...body.clients)).toEqual([['range: Lab', 'dns: lab-8.example'], []]);
    expect(asked).toEqual(['2001:db8::8']);
  } finally {
    installHost(host);
    reverse.mockRestore();
    dropSingleton('reverseDns');
  }
});

test('a client keeps its name and address after it has left, until it is pruned', async () => {
  await label('127.0.0.1', 'Laptop');
  broker.close();
  await until('the session is reported as ended', async () => {
    await readSessions();
    return (await clientOf('vera', { session: ids.broker })).sessions[0]!.state === 'ended' || undefined;
  });
  dropSingleton('clientMemory');
  expect(await namesOf('vera', { session: ids.broker })).toEqual([
    ['application: Kafka broker 3', 'label: Laptop'],
  ]);
  expect((await clientOf('vera', { address: '127.0.0.1' })).sessions).toContainEqual(
    expect.objectContaining({ id: ids.broker, row: null }),
  );
  expect(await clientOf('vera', { address: '2001:db8::8' })).toMatchObject({
    address: '2001:db8:0:0:0:0:0:8',
    sessions: [{ id: '0x8', state: 'ended' }],
  });
  expect((await clientOf('vera', { session: '0x99' })).sessions).toMatchObject([{ state: 'unknown' }]);
  await pruneClients('a', Date.now() + 1);
  expect(await namesOf('vera', { session: ids.broker })).toEqual([[]]);
});
