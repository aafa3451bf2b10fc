import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import { compare, linesOf, listed, shown, tree, withRules } from '../../../../support/comparisons';
import { connectTo } from '../../../../support/connect';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { upload } from '../../../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { removeDir, tempDir } from '../../../../support/temp';

/** Compares two clusters, or a file and a cluster, through the API routes. */

let dirs: string[];
let servers: InProcessServer[];
let host: ServicesHost;
let clients: ZooKeeperClient[];

beforeEach(async () => {
  dirs = [await tempDir('compare-a'), await tempDir('compare-b')];
  servers = await Promise.all(dirs.map((dir) => startInProcess(dir)));
  host = startServices([cluster('a', [servers[0]!.port]), cluster('b', [servers[1]!.port])]);
  clients = servers.map(({ port }) => connectTo(port));
});
afterEach(async () => {
  for (const client of clients ?? []) client.close();
  await host?.stop();
  for (const server of servers ?? []) await server.close();
  for (const dir of dirs ?? []) await removeDir(dir);
});

async function make(
  side: 0 | 1,
  nodes: Readonly<Record<string, string>>,
  acl: readonly Acl[] = openAcl,
): Promise<void> {
  for (const [at, text] of Object.entries(nodes))
    await clients[side]!.create(at, Buffer.from(text), acl, 'persistent');
}

test('lists the differences of subtrees with different roots, and applies new rules without rereading', async () => {
  const readOnly = [{ scheme: 'world', id: 'anyone', perms: permissions.READ }];
  await make(0, {
    '/dev': '',
    '/dev/db': '{"url":"jdbc:dev-db:1","pool":5}',
    '/dev/same': 'x',
    '/dev/new': 'n',
    '/dev/new/below': 'b',
    '/dev/order': 'a: 1\nb: 2\n',
  });
  await make(0, { '/dev/acl': 'x' }, readOnly);
  await make(1, {
    '/app': '',
    '/app/prod': '',
    '/app/prod/db': '{"pool":7,"url":"jdbc:prod-db:1"}',
    '/app/prod/same': 'x',
    '/app/prod/old': 'o',
    '/app/prod/order': 'b: 2\na: 1',
    '/app/prod/acl': 'x',
  });
  await clients[0]!.create('/dev/live', null, openAcl, 'ephemeral');
  await clients[0]!.create('/dev/seq-', null, openAcl, 'persistentSequential');

  const plain = await compare({ left: tree('a', '/dev'), right: tree('b', '/app/prod') });
  expect(plain.counts).toMatchObject({ different: 1, equal: 4, acls: 1 });
  const run = await withRules(plain, { includeAcls: true });
  expect(run).toMatchObject({
    state: 'done',
    error: null,
    left: { read: 9, changed: 0 },
    right: { read: 6 },
    counts: { left: 3, right: 1, different: 2, unread: 0, equal: 3 },
  });
  expect(linesOf(await listed(run))).toEqual([
    'different /acl: acl',
    'different /db: value',
    'left /new',
    'left /new/below',
    'right /old',
    'left /seq-0000000006',
  ]);
  expect(linesOf(await listed(run, { is: 'left', limit: 1, after: 3 }))).toEqual(['left /new/below']);
  expect(linesOf(await listed(run, { text: 'W/BE' }))).toEqual(['left /new/below']);

  const found = await shown(run, '/db');
  expect(found.left?.acl).toHaveLength(1);
  expect(found.places).toMatchObject([
    {
      place: '$.url',
      left: 'jdbc:dev-db:1',
      right: 'jdbc:prod-db:1',
      ignore: '/db#$.url',
      substitute: '/db#$.url: dev-db=prod-db',
      substituteAll: 'dev-db=prod-db',
    },
    {
      place: '$.pool',
      left: '5',
      right: '7',
      ignore: '/db#$.pool',
      substitute: '/db#$.pool: 5=7',
      substituteAll: null,
    },
  ]);
  const ruled = await withRules(run, {
    ignore: ['/db#$.pool', '/new/**', '/acl'],
    substitute: ['dev-db=prod-db'],
    all: true,
  });
  expect(linesOf(await listed(ruled))).toEqual(['left /live', 'right /old', 'left /seq-0000000006']);
  expect(ruled.counts).toMatchObject({ equal: 4 });
  expect(readdirSync(path.join(host.dataDir, 'console', 'comparisons')).length).toBe(1);
});

test('compares an uploaded .properties file and reports that it has no ACLs', async () => {
  await make(0, { '/conf': '', '/conf/app': '', '/conf/app/port': '80', '/conf/app/host': 'h' });
  const sent = await upload(Buffer.from('/app/port=81\n/app/host=h\n'), 'a');
  const run = await compare({
    left: { kind: 'upload', upload: sent.id, name: 'app.properties', path: '/' },
    right: tree('a', '/conf'),
  });
  expect(run).toMatchObject({ error: null, left: { hasAcls: false, file: { name: 'app.properties' } } });
  expect(linesOf(await listed(run))).toEqual(['different /app/port: value']);
});

test('reports invalid rules, missing sides and damaged files with the reason', async () => {
  const both = { left: tree('a', '/'), right: tree('b', '/') };
  await expect(compare({ ...both, ignore: ['db'] })).rejects.toThrow('db must begin with /');
  await expect(compare({ ...both, substitute: ['x'] })).rejects.toThrow('x must be LEFT=RIGHT');
  await expect(compare({ left: tree('a', '/none'), right: tree('b', '/gone') })).rejects.toThrow(
    'NO_NODE: Neither /none in a nor /gone in b exists.',
  );
  await expect(compare({ ...both, left: tree('c', '/') })).rejects.toThrow('UNKNOWN_CLUSTER');
  // This comparison creates the folder, which the failed one must leave in place.
  await make(0, { '/only-left': '' });
  await compare(both);
  const sent = await upload(Buffer.from('{"format":"zoodeck","version":2}\n{"path":""'), 'a');
  const run = await compare({ ...both, left: { kind: 'upload', upload: sent.id, path: '/' } });
  expect(run.state).toBe('failed');
  expect(run.error?.message).toContain('The file has an error in line 2');
  expect(existsSync(path.join(host.dataDir, 'console', 'comparisons'))).toBe(true);
});

test('a preview shows the first field or text that differs, and nothing of large or unreadable values', async () => {
  const long = 'x'.repeat(90);
  const closed = [{ scheme: 'ip', id: '192.0.2.1', perms: permissions.READ }];
  await make(0, {
    '/seen': '',
    '/seen/json': '{"a":1,"b":2,"c":3}',
    '/seen/text': `${long} old`,
    '/seen/only': 'here',
  });
  await make(1, { '/seen': '', '/seen/json': '{"c":4, "b":3, "a":1}', '/seen/text': `${long} new` });
  await make(0, { '/seen/large': 'a'.repeat(20_000), '/seen/binary': '\0a', '/seen/closed': 'public' });
  await make(1, { '/seen/large': 'b', '/seen/binary': '\0b' });
  await make(1, { '/seen/closed': 'secret' }, closed);
  const run = await compare({ left: tree('a', '/seen'), right: tree('b', '/seen') });
  const previews = async (view: typeof run) =>
    Object.fromEntries(
      (await listed(view, { preview: 1 })).map(({ path, preview }) => [path, preview ?? null]),
    );
  expect(await previews(run)).toEqual({
    '/binary': null,
    '/closed': null,
    '/large': null,
    '/json': { field: '$.b', left: '2', right: '3', more: 1 },
    '/only': { field: null, left: 'here', right: null, more: 0 },
    '/text': { field: null, left: '… old', right: '… new', more: 0, unchanged: { start: 2, end: 0 } },
  });
  const ignoring = await previews(await withRules(run, { ignore: ['/json#$.b'] }));
  expect(ignoring['/json']).toEqual({ field: '$.c', left: '3', right: '4', more: 0 });
});
