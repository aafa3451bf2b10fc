import { beforeAll, expect, test } from 'vitest';
import type { ServiceResponse } from '@/lib/api/dubbo-service';
import type { LensesResponse } from '@/lib/api/lenses';
import { clusterLenses } from '@/lib/services/health/lenses/rounds';
import { cluster } from '../../../support/console-host';
import { consumerOf, instanceIn, providerOf } from '../../../support/lens-trees/dubbo';
import { asUser, loginWith } from '../../../support/people';
import { plant } from '../../../support/plant';
import { askRoute, routes } from '../../../support/routes';
import { serviceScene } from '../../../support/service-scene';

/** The answer for one interface, through its route. */

const access = loginWith([
  { name: 'all', who: ['user:operator'], can: ['all'] },
  { name: 'team', who: ['user:ann'], on: { paths: ['/dubbo/a.*/**'] }, can: ['read'] },
]);
const scene = serviceScene(
  'dubbo-service',
  (port) => [cluster('main', [port]), cluster('inside', [port], { chroot: '/dubbo' })],
  access,
);

beforeAll(async () => {
  await plant(scene.client, {
    ...consumerOf('a.Refund', 'version=1.0.0'),
    ...providerOf('a.Refund', 'version=1.1.0'),
    ...providerOf('a.Refund', 'version=1.0.0', '10.0.0.7:20880', '/gray'),
    '/dubbo/config/dubbo/a.Refund:1.0.0:.condition-router': 'force: true',
    '/dubbo/config/dubbo/stock.tag-router': 'force: true',
    '/dubbo/config/dubbo/other.tag-router': 'force: true',
    ...consumerOf('a.Cart', ''),
    '/dubbo/mapping/a.Cart': 'retired,secret-app',
    '/dubbo/mapping/b.Hidden': 'secret-app',
    ...instanceIn('/services', 'secret-app', '10.7.7.7'),
    ...consumerOf('a.Lost', ''),
    '/dubbo/mapping/a.Lost': 'retired',
    ...consumerOf('a.Tri', 'protocol=tri', '10.0.1.7'),
    ...providerOf('a.Tri', 'dubbo.tag=gray'),
    '/oauth/login/providers/github': '{}',
  });
  await clusterLenses(cluster('main', [scene.server.port])).ready(25_000);
});

const ask = (id: string, user: string, query = '', at = 'main') =>
  askRoute(
    routes.find((one) => one.id === `GET clusters/[cluster]/${id}`)!,
    { headers: asUser(user), params: { cluster: at }, query },
  );
const textFor = (user: string, name: string, more = '') =>
  ask('lenses/service', user, `path=/dubbo/${name}/providers${more}`);
const answer = async (user: string, name: string, more = '') =>
  (JSON.parse((await textFor(user, name, more)).text) as ServiceResponse).service!;

test('names the difference, the other registry and the rules', async () => {
  expect(await answer('operator', 'a.Refund')).toMatchObject({
    totals: { unserved: 1, unknown: 0 },
    demands: [
      {
        applications: ['cart'],
        verdict: {
          reason: 'mismatch',
          differences: [{ field: 'version', asked: '1.0.0', offered: ['1.1.0'] }],
        },
      },
    ],
    elsewhere: [{ root: '/gray', providers: 1, isMatching: true }],
    rules: [
      { path: '/dubbo/config/dubbo/a.Refund:1.0.0:.condition-router' },
      { path: '/dubbo/config/dubbo/stock.tag-router' },
    ],
  });
});

test('answers for a key, and refuses that of another interface', async () => {
  const { asked, elsewhere } = await answer('operator', 'a.Refund', '&key=a.Refund:1.1.0');
  expect(asked?.verdict).toMatchObject({ state: 'served', providers: 1 });
  expect(elsewhere).toMatchObject([{ root: '/gray', isMatching: false }]);
  expect((await textFor('operator', 'a.Refund', '&key=a.Cart:1')).text).toContain(
    '[group/]a.Refund[:version], but it is a.Cart:1',
  );
});

test('the znode of the consumer that logged the error adds its protocol', async () => {
  const { asked, areTagged } = await answer('operator', 'a.Tri', '&key=a.Tri&host=10.0.1.7');
  expect(asked?.verdict.differences).toMatchObject([{ field: 'protocol', asked: 'tri' }]);
  expect(areTagged).toBe(true);
  expect((await answer('operator', 'a.Tri', '&key=a.Tri&host=10.0.1.8')).asked?.verdict.state).toBe('served');
});

test('lists the instances of an interface that has no znode', async () => {
  expect(await answer('operator', 'b.Hidden')).toMatchObject({
    isKnown: true,
    overall: { reason: 'notStored' },
    instances: [{ path: '/services/secret-app/10.7.7.7:20880', instance: { address: '10.7.7.7:20880' } }],
  });
  expect(await answer('operator', 'b.Typo')).toMatchObject({ isKnown: false, overall: { reason: 'none' } });
});

test('another program’s providers get no answer', async () => {
  for (const path of ['/oauth/login/providers', '/nowhere/a.Stock/providers', '/providers'])
    expect((await ask('lenses/service', 'operator', `path=${path}`)).text).toBe('{"service":null}');
});

test('a role learns that nothing is registered, but nothing outside its paths', async () => {
  expect(await answer('ann', 'a.Lost')).toMatchObject({ totals: { unserved: 1 }, mapped: null, unread: [] });
  expect(await answer('ann', 'a.Cart')).toMatchObject({
    totals: { unserved: 0, unknown: 1 },
    instances: [],
    unread: ['role'],
  });
  for (const name of ['a.Cart', 'a.Lost', 'a.Refund'])
    expect((await textFor('ann', name)).text).not.toMatch(/secret-app|retired|10\.7\.7\.7|gray|router/);
  expect((await textFor('ann', 'b.Hidden')).status).toBe(403);
});

test('inside a chroot, instances are unread and not missing', async () => {
  const { service } = JSON.parse(
    (await ask('lenses/service', 'operator', 'path=/a.Cart/providers', 'inside')).text,
  ) as ServiceResponse;
  expect(service).toMatchObject({ totals: { unserved: 0, unknown: 1 }, unread: ['chroot'] });
});

test('the answer follows a change at once', async () => {
  const path = Object.keys(providerOf('a.Lost', ''))[0]!;
  await plant(scene.client, providerOf('a.Lost', ''));
  expect((await answer('operator', 'a.Lost')).totals.unserved).toBe(0);
  await scene.client.delete(path, -1);
  expect((await answer('operator', 'a.Lost')).totals.unserved).toBe(1);
});

test('the instances keep their entry, and name their registry', async () => {
  const { lenses } = JSON.parse((await ask('lenses', 'operator')).text) as LensesResponse;
  expect(Object.fromEntries(lenses.map(({ root, partOf }) => [root, partOf ?? null]))).toEqual({
    '/dubbo': null,
    '/gray': null,
    '/services': '/dubbo',
  });
});
