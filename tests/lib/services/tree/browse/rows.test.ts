import { gunzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import * as values from '@/app/api/clusters/[cluster]/values/route';
import { encodingHeader } from '@/lib/config/host';
import { openAcl, permissions } from '@/lib/protocol/data';
import { ancestorPaths } from '@/lib/protocol/path';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { serviceScene } from '../../../../support/service-scene';

const access = rulesWith(
  [
    { name: 'all', who: ['user:ann'], can: ['all'] },
    {
      name: 'part',
      who: ['user:bob'],
      on: { paths: ['/any/pay/a', '/rpc/a.S/providers/**'] },
      can: ['read'],
    },
  ],
  { masked: [{ paths: ['/any/pay/masked', '/dubbo/config/dubbo/shop.configurators'] }] },
);
const scene = serviceScene(
  'rows',
  (port) => [cluster('c', [port]), cluster('inner', [port], { chroot: '/any/pay' })],
  access,
);

const instance = (id: string, address: string, notes = '') =>
  JSON.stringify({ name: 'pay', id, address, port: 80, registrationTimeUTC: 1, payload: { notes } });
const provider = encodeURIComponent('dubbo://h:1/a.S?application=shop');
const rule = `/rpc/a.S/configurators/${encodeURIComponent('override://h:1/a.S?weight=5')}`;
const znodes: Record<string, string> = {
  '/any/pay/7': instance('7', '10.0.0.7', 'x'.repeat(5_000)),
  '/any/pay/a': instance('a', '10.0.0.1'),
  '/any/pay/masked': instance('masked', '10.0.0.66'),
  '/any/pay/other': '{"address":"10.0.0.3","port":80}',
  [`/rpc/a.S/providers/${provider}`]: '',
  [rule]: '',
  '/dubbo/config/dubbo/a.S::.configurators': 'configs:\n- parameters:\n    weight: 9',
  '/dubbo/config/dubbo/b.S::.configurators': 'configs:\n- parameters:\n    weight: 8',
  '/dubbo/config/dubbo/shop.configurators': 'configs:\n- parameters:\n    weight: 66',
};

beforeAll(async () => {
  for (const path of new Set(Object.keys(znodes).flatMap((one) => [...ancestorPaths(one).slice(1), one])))
    await scene.client.create(path, Buffer.from(znodes[path] ?? ''), openAcl, 'persistent');
  const closed = [{ ...openAcl[0]!, perms: permissions.WRITE }];
  await scene.client.create(
    '/any/pay/closed',
    Buffer.from(instance('closed', '10.0.0.66')),
    closed,
    'persistent',
  );
});

const folder = async (path: string, rows?: number, user = 'ann', id = 'c') =>
  (
    await callRoute(children.GET, 'GET', id, {
      query: { path, ...(rows !== undefined && { rows }) },
      headers: asUser(user),
    })
  ).body;

test('a folder has the same rows as separate requests for Stats and values', async () => {
  const { names, rows } = await folder('/any/pay', 40);
  const headers = asUser('ann');
  const alone = await callRoute(stats.POST, 'POST', 'c', { body: { path: '/any/pay', names }, headers });
  const paths = names.map((name) => `/any/pay/${name}`);
  const listed = await callRoute(values.POST, 'POST', 'c', { body: { paths }, headers });
  expect(rows).toMatchObject(alone.body.children);
  expect(Object.keys(alone.body.children[0]!)).toEqual(['name', 'stat', 'fault', 'system']);
  expect(rows!.map(({ node }) => [node?.data, node?.dataOmitted])).toEqual(
    listed.body.values.map(({ node }) => [node?.data, node?.dataOmitted]),
  );
  expect((await folder('/any/pay', 2)).rows).toHaveLength(2);
  expect(await folder('/any/pay')).not.toHaveProperty('rows');
});

test('labels instances, also long ones and below a chroot, but none that is masked or unreadable', async () => {
  for (const answer of [await folder('/any/pay', 40), await folder('/', 2, 'ann', 'inner')])
    expect(answer.rows!.flatMap(({ label }) => label ?? [])).toEqual(['10.0.0.7:80', '10.0.0.1:80']);
  expect(JSON.stringify(await folder('/any/pay', 40))).not.toContain('10.0.0.66');
});

test('a role for one child shows nothing of its siblings', async () => {
  expect((await folder('/any/pay', 40, 'bob')).rows).toMatchObject([{ name: 'a', label: '10.0.0.1:80' }]);
  const body = { path: '/any/pay', names: ['7', 'missing'], details: true };
  const { children: hidden } = (await callRoute(stats.POST, 'POST', 'c', { body, headers: asUser('bob') }))
    .body;
  const nothing = { stat: null, fault: { code: 'NO_NODE' }, node: null, instance: null, label: null };
  expect(hidden).toMatchObject([nothing, nothing]);
});

test('providers come with the rules that the caller can see', async () => {
  expect((await folder('/rpc/a.S/providers', 0)).overrides).toEqual([
    { path: rule, address: 'h:1', settings: 'weight=5' },
    { path: '/dubbo/config/dubbo/a.S::.configurators', address: null, settings: 'weight=9' },
    { path: '/dubbo/config/dubbo/shop.configurators', address: null, settings: '' },
  ]);
  expect((await folder('/rpc/a.S/providers', 0, 'bob')).overrides).toEqual([]);
  expect(await folder('/any/pay', 0)).not.toHaveProperty('overrides');
});

test('a long answer is compressed if the caller accepts that', async () => {
  await scene.client.create('/long', Buffer.alloc(50_000, 'a'), openAcl, 'persistent');
  const { GET } = await import('@/app/api/clusters/[cluster]/node/route');
  const ask = (path: string, encoding: string) =>
    GET(
      new Request(`http://127.0.0.1/api?path=${path}`, {
        headers: { ...asUser('ann'), 'accept-encoding': encoding },
      }),
      {
        params: Promise.resolve({ cluster: 'c' }),
      },
    );
  const answers = await Promise.all([
    ask('/long', 'br, gzip'),
    ask('/long', 'gzip;q=0'),
    ask('/any', 'gzip'),
  ]);
  expect(answers.map(({ headers }) => headers.get(encodingHeader))).toEqual(['gzip', null, null]);
  const { data } = JSON.parse(gunzipSync(await answers[0].arrayBuffer()).toString()) as { data: string };
  expect(atob(data)).toBe('a'.repeat(50_000));
});
