import type { Server } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as stream from '@/app/api/clusters/[cluster]/events/[stream]/route';
import { openAcl } from '@/lib/protocol/data';
import { startRecognizing } from '@/lib/services/core/identity/recognize';
import { copyProviders } from '@/lib/services/core/trees/source';
import { serveTreeCopy } from '@/server/net/copy-server';
import { compare, tree } from '../../../../support/comparisons';
import { callRoute, cluster } from '../../../../support/console-host';
import { asUser, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { watchesOf } from '../../../../support/saved-watches';
import { serviceScene } from '../../../../support/service-scene';
import { removeDir, tempDir } from '../../../../support/temp';
import { Caller } from './markers/caller';

/** A team's role and a mask with prefixes, among 5,000 siblings. `copied` is read from a copy like the recorder's. */

const order = '/dubbo/com.example.order.';
const teamPaths = [`${order}*/**`];
const scene = serviceScene(
  'name-prefixes',
  (port) => [
    cluster('main', [port]),
    cluster('copied', [port]),
    cluster('inside', [port], { chroot: `${order}Secrets` }),
    cluster('beside', [port], { chroot: `${order}Cart` }),
  ],
  rulesWith(
    [
      { name: 'team', who: ['user:ann', 'user:bob'], on: { paths: teamPaths }, can: ['edit', 'delete'] },
      { name: 'parent', who: ['user:bob'], on: { paths: ['/dubbo', '/dubbo/config/**'] }, can: ['read'] },
      { name: 'readers', who: ['user:rita'], can: ['read'] },
    ],
    { masked: [{ clusters: ['main'], paths: [`${order}Sec*/**`] }] },
  ),
);
const hidden = 'billing';
const secret = 'xmaskedvalue';
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const callerOf = (user: string): Caller => new Caller(asUser(user), [hidden, secret]);
const own = ['com.example.order.Cart', 'com.example.order.Secrets'];
const ownPaths = [`${order}Cart`, `${order}Cart/providers`, `${order}Secrets`, `${order}Secrets/key`];
const create = (path: string) => scene.client.create(path, null, openAcl, 'persistent');
let folder: string;
let copyServer: Server;

beforeAll(async () => {
  const others = Array.from({ length: 5_000 }, (_, index) => [
    `/dubbo/com.example.${hidden}.S${index}`,
    null,
  ]);
  await plant(scene.client, {
    ...Object.fromEntries(others),
    [`/dubbo/com.example.orders${hidden}`]: 'value',
    '/dubbo/config': null,
    [`${order}Cart/providers`]: 'value',
    [`${order}Secrets/key`]: `value ${secret}`,
  });
  folder = await tempDir('copy');
  const socket = join(folder, 's');
  const served = {
    tree: scene.server.database.tree,
    isCurrent: () => Promise.resolve(true),
    warn: expect.fail,
  };
  copyServer = serveTreeCopy(socket, served);
  copyProviders().set('test', ({ id }) => (id === 'copied' ? socket : null));
  await startRecognizing();
});
afterAll(async () => {
  copyServer.close();
  await removeDir(folder);
});

async function search(caller: Caller, id: string, text: string, place: string): Promise<string[]> {
  const params = { cluster: id };
  const started = await caller.json('POST ./searches', { path: '/', text, places: [place] }, params);
  const read = () => caller.json('GET ./searches/[id]', null, { ...params, id: started.id });
  await expect.poll(async () => (await read()).state).toBe('done');
  const { results, source } = await read();
  expect(source).toBe(id === 'copied' ? 'recorder' : 'members');
  return results.map(({ path }: { path: string }) => path).sort();
}

test('the tree lists and counts only the children with the prefix', async () => {
  const ann = callerOf('ann');
  const bob = callerOf('bob');
  expect(await ann.json('GET ./children', null, {}, 'path=/dubbo')).toMatchObject({
    names: own,
    total: 2,
    stat: null,
  });
  expect(await bob.json('GET ./children', null, {}, 'path=/dubbo')).toMatchObject({
    names: [...own, 'config'],
    stat: { numChildren: 3 },
  });
  expect((await bob.json('GET ./node', null, {}, 'path=/dubbo')).stat.numChildren).toBe(3);
  expect([...ann.seen.keys(), ...bob.seen.keys()]).toEqual([]);
  expect((await ann.ask('GET ./node', { query: `path=/dubbo/com.example.orders${hidden}` })).status).toBe(
    403,
  );
});

describe.each(['main', 'copied'])('on the cluster %s', (id) => {
  test('searches and exports contain the team’s znodes, and no masked value', async () => {
    const bob = callerOf('bob');
    const params = { cluster: id };
    expect(await search(callerOf('ann'), id, 'com.example', 'path')).toEqual(ownPaths);
    expect(await search(bob, id, 'value', 'value')).toEqual([`${order}Cart/providers`]);
    const { text } = await bob.ask('GET ./export', { params, query: 'path=/dubbo&format=csv' });
    expect(text.match(/^"?\/dubbo/gm)).toHaveLength(ownPaths.length + 2);
    expect([...bob.seen.keys()]).toEqual([]);
  });

  test('a comparison does not count hidden znodes', async () => {
    const side = tree(id, '/dubbo');
    const view = await compare({ left: side, right: side }, asUser('ann'), id);
    expect(view.state).toBe('done');
    expect(JSON.stringify(view)).not.toMatch(/:50\d\d\b/);
  });
});

test('the mask applies to a user who reads everything, and below a chroot that has the prefix', async () => {
  const rita = callerOf('rita');
  const read = (id: string, path: string) => rita.json('GET ./node', null, { cluster: id }, `path=${path}`);
  expect(await read('main', `${order}Secrets/key`)).toMatchObject({ dataOmitted: 'masked' });
  expect(await read('inside', '/key')).toMatchObject({ dataOmitted: 'masked' });
  expect(await read('beside', '/providers')).toMatchObject({ dataOmitted: null });
  expect(await search(rita, 'copied', secret, 'value')).toEqual([]);
  expect(rita.seen.has(secret)).toBe(false);
});

test('the team changes only its own znodes, and sees only their changes', async () => {
  const ann = callerOf('ann');
  const post = (path: string) =>
    ann.ask('POST ./node', { body: { path, data: base64(secret), mode: 'persistent', acl: null } });
  expect((await post('/dubbo/com.example.order')).status).toBe(403);
  expect((await post(`${order}Second`)).status).toBe(200);
  await scene.client.delete(`${order}Second`, -1);
  const reader = callerOf('bob');
  const { changes } = await reader.json('GET ./changes');
  expect(changes).toMatchObject([{ path: `${order}Second` }]);
  await reader.json('GET ./changes/[id]', null, { id: String(changes[0].id) });
  expect([...reader.seen.keys()]).toEqual([]);
});

test('an open tree is notified of the team’s new and deleted children, but not of others', async () => {
  const open = async (user: string) => {
    const events = await watchesOf('main', asUser(user)).openEvents();
    const [hello] = await events.untilCount('hello', 1);
    const body = {
      watches: [
        { path: '/dubbo', mode: 'node' as const },
        { path: `${order}Cart`, mode: 'node' as const },
      ],
    };
    await callRoute(stream.PUT, 'PUT', 'main', {
      params: { stream: hello!.data.stream },
      body,
      headers: asUser(user),
    });
    return events;
  };
  const ann = await open('ann');
  const rita = await open('rita');
  await create(`/dubbo/com.example.${hidden}.New`);
  await rita.untilCount('znode', 1);
  // This reads the same list, so the console has compared it by then.
  await callerOf('ann').json('GET ./children', null, {}, 'path=/dubbo');
  await scene.client.setData(`${order}Cart`, null, -1);
  await ann.untilCount('znode', 1);
  await create(`${order}New`);
  await ann.untilCount('znode', 2);
  await scene.client.delete(`${order}New`, -1);
  const changed = { kind: 'childrenChanged', path: '/dubbo', stat: null, zxid: null };
  expect((await ann.untilCount('znode', 3)).map(({ data }) => data)).toMatchObject([
    { kind: 'dataChanged' },
    changed,
    changed,
  ]);
});

test('a saved watch of the parent finds the team’s children behind 5,000 others', async () => {
  const ann = watchesOf('main', asUser('ann'));
  await ann.add({ path: '/dubbo' });
  let count = 0;
  // The watch is active before the console has listed the children.
  const changedPaths = async (): Promise<string[]> => {
    count += 1;
    for (const path of [
      `/dubbo/com.example.orders${hidden}`,
      `${order}Cart/providers`,
      `${order}Secrets/key`,
    ])
      await scene.client.setData(
        path,
        Buffer.from(`value ${count} ${path.endsWith('key') ? secret : ''}`),
        -1,
      );
    return [...new Set((await ann.rows()).map(({ path }) => path))].sort();
  };
  await expect.poll(changedPaths).toEqual([`${order}Cart/providers`, `${order}Secrets/key`]);
  expect(JSON.stringify(await ann.rows())).not.toContain(secret);
  expect((await ann.list()).watches).toMatchObject([{ leavesOut: null }]);
});
