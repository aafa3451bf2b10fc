import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as itemRoute from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as planRoute from '@/app/api/clusters/[cluster]/jobs/[id]/plan/route';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { compare, linesOf, listed, shown, tree, withRules } from '../../../../support/comparisons';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { plan, run, upload } from '../../../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';

/** Syncing one side of a comparison to the other with a plan. */

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
beforeAll(async () => {
  dir = await tempDir('sync');
  server = await startInProcess(dir);
  host = startServices([cluster('a', [server.port])]);
  client = connectTo(server.port);
});
afterAll(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const make = async (nodes: Readonly<Record<string, string>>): Promise<void> => {
  for (const [path, text] of Object.entries(nodes))
    await client.create(path, Buffer.from(text), openAcl, 'persistent');
};
const textAt = async (path: string): Promise<string | undefined> =>
  (await client.getData(path)).value.data?.toString();

test('the preview and the details of a difference show the value that the sync then writes', async () => {
  const paths = ['/json', '/new', '/text'];
  await make({
    '/from': '',
    '/from/json': '{"host":"a","url":"dev-db"}',
    '/from/new': 'at dev-db',
    '/from/text': 'dev-db 1',
  });
  await make({ '/to': '', '/to/json': '{"host":"b","url":"old"}', '/to/text': 'prod-db 2' });
  const found = await compare({
    left: tree('a', '/from'),
    right: tree('a', '/to'),
    ignore: ['/json#$.host'],
    substitute: ['dev-db=prod-db'],
  });
  const previews = (await listed(found, { preview: 1 })).map(({ preview }) => preview?.left);
  const details = await Promise.all(
    paths.map(async (path) => atob((await shown(found, path)).synced!.data!)),
  );
  await run(
    await plan({ kind: 'bringOver', path: '/to', comparison: found.id, lists: [], paths }, 'a'),
    'to',
  );
  const written = await Promise.all(paths.map((path) => textAt(`/to${path}`)));
  expect(written).toEqual(['{"host":"b","url":"prod-db"}', 'at prod-db', 'prod-db 1']);
  expect(details).toEqual(written);
  expect(previews).toEqual(['prod-db', ...written.slice(1)]);
});

test('syncing selected rows includes needed parents and children, and keeps ignored fields', async () => {
  await make({
    '/l': '',
    '/l/db': '{"host":"dev-db","pool":5}',
    '/l/new': 'dev-db',
    '/l/new/x': '',
    '/l/new/x/y': 'y',
    '/l/other': 'o',
    '/l/xml': '<a><n>1</n></a>',
    '/r': '',
    '/r/db': '{"host":"db7","pool":7}',
    '/r/old': '',
    '/r/old/below': '',
    '/r/stays': '',
    '/r/xml': '<a><n>2</n><host>2</host></a>',
  });
  const found = await compare({
    left: tree('a', '/l'),
    right: tree('a', '/r'),
    ignore: ['#$.host', '#$.a.host', '/stays'],
    substitute: ['dev-db=prod-db'],
  });
  const planned = await plan(
    {
      kind: 'bringOver',
      path: '/r',
      comparison: found.id,
      lists: [],
      paths: ['/db', '/new/x/y', '/old', '/xml'],
    },
    'a',
  );
  expect(planned).toMatchObject({
    state: 'planned',
    ops: { create: 3, set: 1, acl: 0, delete: 2 },
    left: [{ path: '/r/xml', why: 'onPurpose' }],
  });
  expect(await run(planned, 'r')).toMatchObject({ state: 'done', done: 6 });
  expect(await textAt('/r/db')).toBe('{"host":"db7","pool":5}');
  expect(await textAt('/r/new')).toBe('prod-db');
  const after = await compare({
    left: tree('a', '/l'),
    right: tree('a', '/r'),
    ignore: ['#$.host', '#$.a.host', '/stays'],
    substitute: ['dev-db=prod-db'],
  });
  expect(linesOf(await listed(after))).toEqual(['left /other', 'different /xml: value']);
});

test('a value that cannot be searched for the text of a rule is left out, unless skipDoubtful is off', async () => {
  await make({ '/packed': '', '/unpacked': '' });
  await client.create('/packed/cut', gzipSync('db-other').subarray(0, -9), openAcl, 'persistent');
  const sides = { left: tree('a', '/packed'), right: tree('a', '/unpacked') };
  const { id: comparison } = await compare({ ...sides, substitute: ['dev-db=prod-db'] });
  const planned = (skipDoubtful?: boolean) =>
    plan({ kind: 'bringOver', path: '/unpacked', comparison, lists: ['left'], skipDoubtful }, 'a');
  expect(await planned(false)).toMatchObject({ ops: { create: 1 }, left: [] });
  expect(await planned()).toMatchObject({ left: [{ path: '/unpacked/cut', why: 'undecodable' }] });
});

test('a rule for a field changes that field, and the plan shows each substitution', async () => {
  const other = '{"attempts":5,"version":"2.5.1","url":"dev-db"}';
  await make({ '/f': '', '/f/db': '{"pool":5,"n":5}', '/f/new': other, '/f/empty': '' });
  await make({ '/f/own': '{"host":"dev-db"}' });
  await make({ '/g': '', '/g/db': '{"pool":20,"n":1}', '/g/null': '' });
  for (const path of ['/f/null', '/g/empty']) await client.create(path, null, openAcl, 'persistent');
  const request = {
    left: tree('a', '/f'),
    right: tree('a', '/g'),
    ignore: ['#$.host'],
    substitute: ['/db#$.pool: 5=20', 'dev-db=prod-db'],
  };
  const found = await compare(request);
  const planned = await plan(
    { kind: 'bringOver', path: '/g', comparison: found.id, lists: ['left', 'different'], paths: [] },
    'a',
  );
  expect(planned).toMatchObject({
    ops: { create: 1, set: 3 },
    substitutions: {
      count: 2,
      znodes: 2,
      listed: [
        { path: '/g/new', count: 1 },
        { path: '/g/db', count: 1 },
      ],
    },
    left: [{ path: '/g/own', why: 'ignoredFields' }],
  });
  const { body } = await callRoute(itemRoute.GET, 'GET', 'a', { params: { id: planned.id, seq: '1' } });
  expect(body.substitutions).toEqual([{ at: 8, from: '5', to: '20' }]);
  expect((await run(planned, 'g')).state).toBe('done');
  expect(await Promise.all(['db', 'new', 'empty', 'null'].map((name) => textAt(`/g/${name}`)))).toEqual([
    '{"pool":20,"n":5}',
    other.replace('dev', 'prod'),
    '',
    undefined,
  ]);
  expect(linesOf(await listed(await compare(request)))).toEqual(['left /own']);
});

test('a saved plan can run later and skips znodes that changed in the meantime', async () => {
  await make({
    '/s': '',
    '/s/a': '1',
    '/s/b': '1',
    '/s/new': '1',
    '/t': '',
    '/t/a': '0',
    '/t/b': '0',
    '/t/gone': '0',
  });
  const found = await compare({ left: tree('a', '/s'), right: tree('a', '/t') });
  const lists = ['left', 'different', 'right'] as const;
  const planned = await plan(
    { kind: 'bringOver', path: '/t', comparison: found.id, lists: [...lists], paths: [] },
    'a',
  );
  const response = await planRoute.GET(
    new Request('http://127.0.0.1:3000/api', { headers: { host: '127.0.0.1:3000' } }),
    {
      params: Promise.resolve({ cluster: 'a', id: planned.id }),
    },
  );
  const file = await response.text();
  expect(
    file.split('\n').map((line) => line.replace(/"(acl|czxid|at)":(\[[^\]]*\][^\]]*\]|"[^"]*")/g, '"$1"')),
  ).toEqual([
    '{"format":"zoodeck-plan","version":1,"cluster":"a","root":"/t","at"}',
    '{"op":"create","path":"/new","text":"1","acl"}',
    '{"op":"set","path":"/a","text":"1","version":0,"czxid"}',
    '{"op":"set","path":"/b","text":"1","version":0,"czxid"}',
    '{"op":"delete","path":"/gone","version":0,"aversion":0,"czxid"}',
    '{"end":true}',
    '',
  ]);
  await client.setData('/t/a', Buffer.from('mine'), -1);
  const sent = await upload(Buffer.from(file), 'a');
  expect(sent.root).toBe('/t');
  const again = await plan(
    {
      kind: 'import',
      path: '/t',
      upload: sent.id,
      name: 'plan.jsonl',
      overwrite: true,
      prune: false,
      keepTop: false,
    },
    'a',
  );
  expect(again).toMatchObject({
    ops: { create: 1, set: 1, acl: 0, delete: 1 },
    left: [{ path: '/t/a', why: 'changed' }],
  });
  expect((await run(again, 't')).state).toBe('done');
  expect(await textAt('/t/a')).toBe('mine');
  expect(await textAt('/t/b')).toBe('1');
  const changed = await withRules(found, { ignore: ['/a'] });
  expect(changed.counts?.different).toBe(1);
});

test('rejects a sync whose target is not the live right side of the comparison', async () => {
  await make({ '/source': '', '/source/new': '1', '/target': '' });
  const found = await compare({ left: tree('a', '/source'), right: tree('a', '/target') });
  const other = {
    kind: 'bringOver',
    path: '/source',
    comparison: found.id,
    lists: ['left' as const],
    paths: [],
  } as const;
  await expect(plan({ ...other, lists: ['left'], paths: [] }, 'a')).rejects.toThrow(
    'is not /source of a as it is now',
  );
});

const syncOf = (
  comparison: string,
  path: string,
  selection: { paths?: string[]; lists?: ('left' | 'right')[] },
) => plan({ kind: 'bringOver', path, comparison, ...selection }, 'a');
const childrenOf = async (path: string) => (await client.getChildren(path)).value.children.sort();

test('a path selects one new znode, and a pattern its whole subtree', async () => {
  await plant(client, { '/tops/one/a': '1', '/tops/all/a/b': '2', '/tops/other': '3', '/tops-to': null });
  const { id } = await compare({ left: tree('a', '/tops'), right: tree('a', '/tops-to') });
  await run(await syncOf(id, '/tops-to', { paths: ['/one', '/all/**'] }));
  expect([await childrenOf('/tops-to'), await childrenOf('/tops-to/one')]).toEqual([['all', 'one'], []]);
  expect(await textAt('/tops-to/all/a/b')).toBe('2');
});

test('creates a missing right root, and deletes for a missing left root only what is selected', async () => {
  await plant(client, { '/first/a': '1' });
  const { id } = await compare({ left: tree('a', '/first'), right: tree('a', '/not/yet') });
  await run(await syncOf(id, '/not/yet', { paths: ['/**'] }));
  expect(await textAt('/not/yet/a')).toBe('1');
  const typo = await compare({ left: tree('a', '/frist'), right: tree('a', '/not/yet') });
  await expect(syncOf(typo.id, '/not/yet', { lists: ['left', 'right'] })).rejects.toThrow(
    '/frist in a does not exist, so a sync would delete all of /not/yet in a.',
  );
  expect((await syncOf(typo.id, '/not/yet', { paths: ['/a'] })).ops.delete).toBe(1);
});

test('does not create an ignored znode for the sake of its children', async () => {
  await plant(client, { '/junky/junk/a': '1', '/junky/kept/a': '2', '/clean/kept': '' });
  const sides = { left: tree('a', '/junky'), right: tree('a', '/clean') };
  const { id } = await compare({ ...sides, ignore: ['/junk', '/kept'] });
  const planned = await syncOf(id, '/clean', { lists: ['left'] });
  expect(planned.left).toMatchObject([{ path: '/clean/junk/a', why: 'noParent' }]);
  await run(planned);
  expect([await childrenOf('/clean'), await childrenOf('/clean/kept')]).toEqual([['kept'], ['a']]);
});

test('a backup of two subtrees restores them with their ancestors, and deletes nothing else', async () => {
  await plant(client, { '/site/app/extra': '1', '/site/other': '2' });
  const acl = [
    { scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
  ];
  const nodes = ['/app', '/team/cfg'].map((path) => ({ path, data: '', acl }));
  const lines = [{ format: 'zoodeck', version: 2, root: '/site' }, ...nodes, { end: true, nodes: 2 }];
  const file = await upload(Buffer.from(lines.map((line) => JSON.stringify(line)).join('\n')), 'a');
  const { id } = await compare({ left: { kind: 'upload', upload: file.id }, right: tree('a', '/site') });
  await run(await syncOf(id, '/site', { lists: ['left', 'right'] }), 'site');
  expect(await Promise.all(['/site', '/site/app', '/site/team'].map(childrenOf))).toEqual([
    ['app', 'other', 'team'],
    [],
    ['cfg'],
  ]);
});

test('an uploaded file is compared in the encoding that its side names', async () => {
  await make({ '/named': '', '/named/city': '北京', '/named/port': '2' });
  const { id } = await upload(Buffer.from('port=1\ncity=\xb1\xb1\xbe\xa9\n', 'latin1'), 'a');
  const left = { kind: 'upload', upload: id, name: 'a.properties', path: '/' } as const;
  const right = tree('a', '/named');
  expect((await compare({ left, right })).error?.message).toMatch('line 2: it is not UTF-8 text');
  const found = await compare({ left: { ...left, encoding: 'gbk' }, right });
  expect((await listed(found)).map(({ path }) => path)).toEqual(['/port']);
});
