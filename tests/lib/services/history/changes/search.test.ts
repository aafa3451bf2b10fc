import { beforeEach, expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import type { ChangesResponse } from '@/lib/api/changes';
import { openAcl, permissions } from '@/lib/protocol/data';
import { rememberApplication } from '@/lib/services/health/clients/remember';
import { noteClients } from '@/lib/services/history/recorder/session-clients';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { imageWith, writeHistory, type Reported } from '../../../../support/recorded-history';
import { ephemeralWith, providerPath, springInstance } from '../../../../support/recorded-instances';
import { serviceScenePerTest } from '../../../../support/service-scene';

const access = rulesWith(
  [
    { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['read'] },
    { name: 'all', who: ['group:sre'], can: ['all'] },
  ],
  { masked: [{ paths: ['/orders/password', '/services/masked/**', '/own-secret'] }] },
);
const scene = serviceScenePerTest('search', (port) => [cluster('main', [port])], access);
const sam = asUser('sam', 'sre');
const ann = asUser('ann');
const atMs = Date.now() - 60_000;
const closedAcl = [{ perms: permissions.READ, scheme: 'digest', id: 'alice:hash' }];
const uuid = '3f2b8c1e-0a4d-4c6b-9e7f-1a2b3c4d5e6f';
const provider = providerPath('Members', '10.30.2.23:20880', 'member-center');

const page = async (query: object, headers = sam): Promise<ChangesResponse> =>
  (await callRoute(changes.GET, 'GET', 'main', { query: { by: 'all', ...query }, headers })).body;
const found = async (q: string, headers = sam): Promise<string[]> =>
  (await page({ q }, headers)).changes.map(({ path }) => path);

async function writeOwn(path: string, text: string): Promise<void> {
  await scene.client.create(path, null, openAcl, 'persistent');
  const body = { path, data: Buffer.from(text).toString('base64'), version: 0 };
  await callRoute(data.PUT, 'PUT', 'main', { body, headers: sam });
}

beforeEach(() => {
  const set = (path: string, before: string, after: string, acl = openAcl): Reported => {
    return { kind: 'set', path, atMs, before: imageWith(before, {}, acl), after: imageWith(after, {}, acl) };
  };
  const left = (name: string, address: string, acl = openAcl): Reported => {
    const { path, value } = springInstance(name, uuid, address);
    return { kind: 'sessionEnd', path, atMs, before: ephemeralWith(value, acl) };
  };
  writeHistory('main', atMs - 60_000, [
    { ...set('/orders/pool-size', '20', '50'), session: 8n },
    set('/orders/password', 'secret-masked', 'b'),
    set('/orders/closed', 'secret-closed', 'b', closedAcl),
    set('/orders/later', 'secret-later', 'b'),
    {
      kind: 'acl',
      path: '/orders/later',
      atMs,
      before: imageWith('b'),
      after: imageWith('b', {}, closedAcl),
    },
    set('/hidden/name', 'a', 'only-for-sam'),
    { kind: 'sessionEnd', path: provider, atMs, before: ephemeralWith('') },
    left('cart', '10.1.1.1:8080'),
    left('masked', '10.1.1.2:8080'),
    left('closed', '10.1.1.3:8080', closedAcl),
    ...Array.from({ length: 300 }, (_, index): Reported => {
      return { kind: 'create', path: `/locks/job-${index}`, atMs, after: imageWith('worker') };
    }),
  ]);
  noteClients('main', [{ session: '0x8', address: '10.9.9.9', user: 'deployer' }]);
});

test('a search covers the whole history and the console’s own changes', async () => {
  await writeOwn('/own', 'blue pool');
  expect(await found(' POOL ')).toEqual(['/own', '/orders/pool-size']);
  expect(await found('sam')).toEqual(['/own', '/hidden/name']);
});

test('an address finds a provider, an instance that left, and the client that wrote', async () => {
  expect(await found('10.30.2.23:20880')).toEqual([provider]);
  expect(await found('timeout=3000')).toEqual([provider]);
  expect((await page({ q: '10.1.1.1:8080' })).changes).toMatchObject([
    { path: `/services/cart/${uuid}`, instance: { application: 'cart', address: '10.1.1.1:8080' } },
  ]);
  expect(await found('10.9.9.9')).toEqual(['/orders/pool-size']);
});

test('the name of a client finds its changes for those who may see clients', async () => {
  rememberApplication('main', '0x8', {
    name: { en: 'Billing', zh: 'Billing' },
    path: '/services/billing/1',
    root: '/services',
  });
  expect(await found('billing')).toEqual(['/orders/pool-size']);
  expect(await found('billing', ann)).toEqual([]);
});

test('a search finds nothing that masks, ACLs or roles hide', async () => {
  await writeOwn('/own-secret', 'secret-own');
  for (const q of ['secret-', '10.1.1.2', '10.1.1.3:8080', 'alice:hash'])
    expect(await found(q), q).toEqual([]);
  for (const q of ['hidden', 'only-for-sam', '10.9.9.9', 'deployer', '0x8', '10.30.2.23', 'sam'])
    expect(await found(q, ann), q).toEqual([]);
  expect(await found('pool', ann)).toEqual(['/orders/pool-size']);
  const instances = (await page({ q: uuid })).changes.map(({ instance }) => instance?.application);
  expect(instances).toEqual([undefined, undefined, 'cart']);
});

test('a search says how far it got, and continues with older or newer changes', async () => {
  const first = await page({ q: 'worker', limit: 200 });
  expect(first).toMatchObject({ more: true, search: { reached: atMs } });
  // A page also ends after a second of work, so a busy machine needs more than two.
  const pages = [first];
  while (pages.at(-1)!.more) pages.push(await page({ q: 'worker', limit: 200, before: pages.at(-1)!.next }));
  expect(pages.at(-1)).toMatchObject({ more: false, search: { reached: null } });
  expect(new Set(pages.flatMap(({ changes }) => changes.map(({ path }) => path))).size).toBe(300);
  await writeOwn('/own', 'worker');
  await writeOwn('/other', 'boss');
  expect((await page({ q: 'worker', after: first.search!.position })).changes).toMatchObject([
    { path: '/own' },
  ]);
});
