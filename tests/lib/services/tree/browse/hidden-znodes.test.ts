import { expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import * as locks from '@/app/api/clusters/[cluster]/locks/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import { aclView } from '@/lib/protocol/acl';
import { type Acl, openAcl, permissions } from '@/lib/protocol/data';
import { callRoute, cluster } from '../../../../support/console-host';
import { serviceScene } from '../../../../support/service-scene';

/** Like ZooKeeper since 3.8.4 and 3.9.2, our server returns a znode's Stat only to clients that may read it. */

const scene = serviceScene('hidden-znodes', (port) => [cluster('c', [port])]);
const only = (perms: number): Acl[] => [{ perms, scheme: 'world', id: 'anyone' }];

test('shows and changes the ACL of a znode with ADMIN but no READ permission', async () => {
  const path = '/administered';
  await scene.client.create(path, Buffer.from('secret'), only(permissions.ADMIN), 'persistent');
  const ask = async () => (await callRoute(node.GET, 'GET', 'c', { query: { path } })).body;
  expect(await ask()).toMatchObject({
    stat: { dataLength: 6 },
    dataOmitted: 'noAuth',
    acl: [{ permissions: ['ADMIN'] }],
  });
  const body = { path: '/', names: ['administered'] };
  const { children } = (await callRoute(stats.POST, 'POST', 'c', { body })).body;
  expect(children).toMatchObject([{ stat: { dataLength: 6 } }]);
  const wanted = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }] as const;
  const change = { path, acl: wanted, aversion: 0 };
  expect((await callRoute(acl.PUT, 'PUT', 'c', { body: change })).body).toMatchObject({ acl: wanted });
  expect(await ask()).toMatchObject({ data: Buffer.from('secret').toString('base64') });
});

test('creates children of a znode with CREATE but no READ permission', async () => {
  await scene.client.create('/inbox', null, only(permissions.CREATE), 'persistent');
  const reply = await callRoute(createModes.GET, 'GET', 'c', { query: { path: '/inbox' } });
  expect(reply.body.modes[0]).toEqual({ mode: 'persistent', supported: true, enableWith: null });
  const body = { path: '/inbox/a', data: null, mode: 'persistent', acl: null, parents: true } as const;
  // The parent's ACL cannot be read, so the request must name one.
  const undecided = await callRoute(node.POST, 'POST', 'c', { body });
  expect(undecided).toMatchObject({ status: 422, body: { error: { code: 'ACL_UNDECIDED' } } });
  const named = { ...body, acl: aclView(openAcl) };
  expect((await callRoute(node.POST, 'POST', 'c', { body: named })).status).toBe(200);
});

test('an unreadable lock entry keeps its position in the queue, and the others are shown', async () => {
  const acls = [openAcl, only(permissions.DELETE), openAcl];
  await scene.client.create('/lock', null, openAcl, 'persistent');
  for (const each of acls)
    await scene.client.create(
      '/lock/_c_6a1f9c9e-2b7f-4a3c-8d2e-000000000000-lock-',
      null,
      each,
      'ephemeralSequential',
    );
  const { body } = await callRoute(locks.GET, 'GET', 'c', { query: { path: '/lock' } });
  const { entries } = body.queues[0]!;
  expect(entries.map(({ hidden, holds }) => [hidden, holds])).toEqual([
    [false, true],
    [true, false],
    [false, false],
  ]);
  expect(entries[2]!.waitsFor).toBe(entries[1]!.name);
});
