import { expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { Cache } from '@/lib/recipes/cache';
import { extended } from '../../support/extended';
import { openStage } from '../../support/recipe-stage';
import { until } from '../../support/wait';

/** The tree cache recipe, on a real server. */

const make = (client: ZooKeeperClient, path: string, data = path) =>
  client.create(path, Buffer.from(data), openAcl, 'persistent');

test('a cache mirrors the tree and reports each change once', async () => {
  const stage = await openStage();
  const [reader, { client }] = await Promise.all([stage.client(), stage.client()]);
  const cache = new Cache(reader.client, '/t');
  const story: string[] = [];
  cache.onChange(({ kind, node }) => story.push(`${kind} ${node.path} ${node.data.toString()}`));
  const reported = async (what: string) => {
    await until(what, () => story.includes(what) || undefined);
    await cache.settled();
  };
  await cache.settled();
  expect(cache.get('/t')).toBeNull();
  for (const path of ['/t', '/t/a', '/t/a/b', '/t/c']) await make(client, path, 'x');
  await reported('added /t/a/b x');
  // The value keeps neither its reply nor Node's buffer pool alive.
  expect(cache.get('/t/a/b')?.data.buffer.byteLength).toBe(1);
  await reported('added /t/c x');
  expect(cache.childrenOf('/t').map(({ path }) => path)).toEqual(['/t/a', '/t/c']);
  await client.setData('/t/a/b', Buffer.from('y'), -1);
  await reported('changed /t/a/b y');
  // Changes made during a disconnection are reported after the reconnect.
  reader.isolate();
  await client.delete('/t/c', -1);
  await make(client, '/t/d', 'x');
  reader.repair();
  await reported('removed /t/c x');
  await reported('added /t/d x');
  // The same applies after the session expires.
  await reader.lose();
  await client.setData('/t/d', Buffer.from('y'), -1);
  reader.repair();
  await reported('changed /t/d y');
  expect([...story].sort()).toEqual([
    'added /t x',
    'added /t/a x',
    'added /t/a/b x',
    'added /t/c x',
    'added /t/d x',
    'changed /t/a/b y',
    'changed /t/d y',
    'removed /t/c x',
  ]);
  expect(cache.size).toBe(4);
  cache.end();
});

test('a cache respects its depth limit and reports znodes that it may not read', async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  await make(client, '/t');
  await make(client, '/t/open');
  await make(client, '/t/open/below');
  const nobody = [{ perms: 1, scheme: 'digest', id: 'nobody:0DPiKuNIrrVmD8IUCuw1hQxNqZc=' }];
  await client.create('/t/closed', null, nobody, 'persistent');
  const faults: string[] = [];
  const cache = new Cache(client, '/t', { depth: 1, onFault: (error) => faults.push(String(error)) });
  await cache.settled();
  expect(cache.childrenOf('/t').map(({ path }) => path)).toEqual(['/t/open']);
  expect(cache.get('/t/open/below')).toBeNull();
  expect(faults).toEqual([expect.stringContaining('NOAUTH for /t/closed')]);
  cache.end();
});

test('a cache holds 10,000 znodes', extended, async () => {
  const stage = await openStage();
  const { client } = await stage.client();
  await make(client, '/t');
  const names = Array.from({ length: 10_000 }, (_, index) => `/t/n${index}`);
  for (let from = 0; from < names.length; from += 1_000) {
    const some = names.slice(from, from + 1_000);
    await client.multi(
      some.map((path) => ({ op: 'create', path, data: null, acl: [...openAcl], flags: 0 }) as const),
    );
  }
  const cache = new Cache(client, '/t');
  await cache.settled();
  expect(cache.size).toBe(10_001);
  cache.end();
});
