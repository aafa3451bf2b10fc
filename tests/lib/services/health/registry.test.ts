import { afterAll, beforeAll, expect, test } from 'vitest';
import type { KnownNamesResponse } from '@/lib/api/known-names';
import type { RegistryListing } from '@/lib/api/lenses';
import { hourMs } from '@/lib/base/duration';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { SeenLists } from '@/lib/services/health/lenses/seen-lists';
import { fillCompany } from '../../../support/company';
import { interfaceOf } from '../../../support/company-data';
import { cluster } from '../../../support/console-host';
import { asUser, loginWith } from '../../../support/people';
import { plant } from '../../../support/plant';
import { askRoute, routes } from '../../../support/routes';
import { serviceScene } from '../../../support/service-scene';

/** Dubbo's lists and the palette's names, on a company's tree. Both come from the lenses' last round. */

const reader = (name: string, ...paths: string[]) => ({
  name,
  who: [`user:${name}`],
  on: { paths },
  can: ['read'],
});
const access = loginWith([
  { name: 'all', who: ['user:operator'], can: ['all'] },
  reader('ann', '/dubbo/**'),
  reader('bob', '/config/gateway/**', `/dubbo/${interfaceOf('pay', 'Payment')}/**`),
]);
const scene = serviceScene('registry', (port) => [cluster('main', [port])], access);
const lenses = () => clusterLenses(cluster('main', [scene.server.port]));
let close: () => Promise<void>;
beforeAll(async () => {
  ({ close } = await fillCompany(scene.server.port));
  await plant(scene.client, { '/dubbo/mapping/com.example.ByApplication': 'mall-user' });
  await lenses().ready(25_000);
});
afterAll(() => close?.());

const ask = (id: string, user: string, query = '') =>
  askRoute(
    routes.find((one) => one.id === `GET clusters/[cluster]/${id}`)!,
    {
      headers: asUser(user),
      params: { cluster: 'main' },
      query,
    },
  );
const listing = async (user: string, query: string) =>
  JSON.parse((await ask('lenses/registry', user, `path=/dubbo&${query}`)).text) as RegistryListing;
const knownTo = async (user: string) =>
  JSON.parse((await ask('known-names', user)).text) as KnownNamesResponse;

test('lists the services of a host with their weights', async () => {
  const { entries, totals, isComplete } = await listing('operator', 'filter=10.20.1.11');
  expect(entries.map((one) => `${one.interface.split('.').at(-1)} ${one.group} ${one.weight}`)).toEqual([
    ...['Cart', 'Invoice', 'OrderCancel', 'OrderCreate'].map((name) => `${name}Service prod 100`),
    'OrderQueryService gray 10',
    'OrderQueryService prod 100',
    'OrderRefundService prod 100',
  ]);
  expect([totals.hosts, totals.applications, isComplete]).toEqual([1, 1, true]);
  expect((await listing('operator', 'filter=10.20.1.1')).totals.providers).toBe(0);
});

test('a role with a part of the registry gets its rows, marked as incomplete', async () => {
  const filter = `filter=interface=${interfaceOf('pay', 'Payment')}`;
  for (const view of ['providers', 'consumers']) {
    const { entries, isComplete } = await listing('bob', `view=${view}`);
    expect(entries).not.toEqual([]);
    expect(entries).toEqual((await listing('operator', `view=${view}&${filter}`)).entries);
    expect(isComplete).toBe(false);
  }
  expect((await ask('lenses/registry', 'bob', 'path=/services')).status).toBe(403);
  expect((await ask('lenses/report', 'bob', 'path=/config')).status).toBe(403);
});

test('omits instances that the user may not read', async () => {
  expect((await listing('operator', 'filter=ByApplication')).totals.providers).toBe(3);
  expect((await listing('ann', 'filter=ByApplication')).totals).toMatchObject({ providers: 0, hosts: 0 });
  expect((await ask('lenses/registry', 'operator', 'path=/kafka')).code).toBe('NO_NODE');
});

test('the known names have services and settings, but no URLs and nothing that an ACL hides', async () => {
  const { lists, registries } = await knownTo('operator');
  const listAt = (at: string) => lists.find(({ path }) => path === at);
  expect(listAt('/services')).toMatchObject({
    hasServices: true,
    names: expect.arrayContaining(['gateway']),
  });
  expect(listAt('/config')).toMatchObject({ hasServices: false, names: expect.arrayContaining(['gateway']) });
  expect(listAt('/dubbo')!.names).toContain(interfaceOf('order', 'OrderQuery'));
  expect(JSON.stringify(lists)).not.toMatch(/%3A|merchant/);
  expect(registries.map(({ root, hosts }) => [root, hosts.length])).toEqual([['/dubbo', 15]]);
});

test('a user with part of the tree gets only its names', async () => {
  const payment = interfaceOf('pay', 'Payment');
  const { lists, registries } = await knownTo('bob');
  expect(Object.fromEntries(lists.map(({ path, names }) => [path, names]))).toEqual({
    '/': ['config', 'dubbo'],
    '/config': ['gateway'],
    '/config/gateway': ['routes.json'],
    '/dubbo': [payment],
    [`/dubbo/${payment}`]: ['configurators', 'consumers', 'providers', 'routers'],
  });
  const rows = [
    ...(await listing('bob', 'view=providers')).entries,
    ...(await listing('bob', 'view=consumers')).entries,
  ];
  expect(registries.map(({ hosts }) => hosts)).toEqual([[...new Set(rows.map(({ host }) => host))]]);
});

test('the lists below a deleted znode are forgotten, and so are those that are no longer read', () => {
  const seen = new SeenLists();
  seen.note('/', ['a', 'b'], 0);
  seen.note('/a', ['x'], 0);
  seen.note('/a/x', ['y'], 0);
  seen.note('/b', ['z'], 0);
  seen.note('/', ['b'], 3 * hourMs);
  expect(seen.entries().map(([path]) => path)).toEqual(['/b', '/']);
  seen.sweep(3 * hourMs);
  expect(seen.entries()).toEqual([['/', ['b']]]);
});
