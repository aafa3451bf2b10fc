import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { exportFormats } from '@/lib/api/transfer';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost, installHost } from '@/lib/config/host';
import { aclView } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { formatZxid } from '@/lib/protocol/zxid';
import { defaultBackupFolder } from '@/lib/services/bulk/backups/schedules';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { connectTo } from '../../../../support/connect';
import { cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser } from '../../../../support/people';
import { bodies, routes, type Route } from '../../../../support/routes';
import { watchesOf } from '../../../../support/saved-watches';
import { removeDir, tempDir } from '../../../../support/temp';
import { answered, Caller, fullId, refusals } from './markers/caller';
import { wordsIn } from './markers/decode';
import * as scene from './markers/scene';
import { until } from '../../../../support/wait';

/**
 * Three users call every route, download and MCP tool, and each response is searched for the markers in
 * ./markers/scene.ts. Ann has access to part of one cluster and Rita to all of it. Neither may reveal values. The
 * operator may do everything.
 */
const { markers, own, paths } = scene;
const words: string[] = Object.values(markers);
/** IDs, such as zxids, that identify hidden znodes and clients without containing a marker. */
const traces: string[] = [];
const operator = new Caller(asUser('op', 'sre'), words);
const ann = new Caller(asUser('ann'), words);
const rita = new Caller(asUser('rita'), words);
const users = [ann, rita, operator];

/** Routes that cannot succeed in this setup, grouped by reason. Their error responses are searched too. */
const unreachable: Readonly<Record<string, readonly string[]>> = {
  'They need the bundled ensemble, and work only on its own znodes': [
    ...['GET', 'POST', 'PUT', 'DELETE'].map((method) => `${method} ./guide`),
    'GET ./living',
    'POST ./living',
    'DELETE ./living',
    'GET ./living/source',
  ],
  'They need three members, and name only members': [
    'POST ./reconfig',
    'POST ./restarts',
    'POST ./restarts/[id]/close',
    ...['GET', 'POST', 'DELETE'].map((method) => `${method} ./restarts/[id]`),
  ],
  'They need `settings`, and return only the paths that users have entered': [
    'GET settings/watches/[id]',
    'DELETE settings/watches/[id]',
  ],
  'They need `manage`, and return no names or values of znodes': [
    'POST settings/clusters',
    'PUT settings/clusters/[id]',
    'DELETE settings/clusters/[id]',
    'PUT settings/clusters/[id]/identity',
    'POST settings/connection-test',
    'GET settings/local-ensembles',
  ],
  'They need a snapshot, and tests/lib/services/entry/snapshots checks what it reveals': [
    'PUT settings/snapshot',
    'DELETE settings/snapshot',
  ],
  'They need a leader, and tests/lib/services/history/restore checks who gets the whole tree': [
    'POST ./recovery-builds',
    'GET ./recovery-builds/[id]',
    'DELETE ./recovery-builds/[id]',
    'GET ./recovery-builds/[id]/file',
  ],
  'They need Dubbo, and tests/lib/services/health/registry checks who sees its providers': [
    'GET ./lenses/registry',
  ],
  'They need Dubbo, and tests/lib/services/health/dubbo-service checks what a role learns': [
    'GET ./lenses/service',
  ],
  'They need a loss of data, and return only whether it is acknowledged': [
    'PUT ./acknowledged-loss',
    'DELETE ./acknowledged-loss',
  ],
  'They read no znode': [
    'POST settings/storage/deletions',
    'GET settings/bundled',
    'POST settings/bundled/start',
    'POST settings/bundled/stop',
    'POST settings/archive',
    'POST settings/archive/takeover',
    'POST login',
    'GET login/oidc',
    'GET login/oidc/back',
    'PUT me/password',
    'PUT settings/users/[name]',
    'DELETE settings/users/[name]',
    'GET openapi.json',
    'GET health/ready',
    'POST zstd',
    'GET ./logs',
    'POST ./logs',
    'POST ./alert-targets/[id]/test',
  ],
};

const dirs: string[] = [];
const servers: InProcessServer[] = [];
const clients: ZooKeeperClient[] = [];
let host: ServicesHost;
let files: scene.BackupFile[];
let tools: { name: string; inputSchema: { properties?: object } }[];
const known: Record<string, string[]> = { notes: ['1'] };

beforeAll(async () => {
  for (const name of ['markers', 'markers-other']) {
    dirs.push(await tempDir(name));
    servers.push(await startInProcess(dirs.at(-1)!, { forceSync: 'no' }));
    clients.push(connectTo(servers.at(-1)!.port));
  }
  const clusters = ['main', scene.otherId].map((id, at) =>
    cluster(id, [servers[at]!.port], { sessionTimeoutMs: 40_000 }),
  );
  host = startServices(clusters, undefined, scene.access);
  installHost({ ...consoleHost(), settings: { ...consoleHost().settings, mcp: true } });
  const [client, other] = clients as [ZooKeeperClient, ZooKeeperClient];
  await scene.plantTrees(client, other);
  files = await scene.useFeatures(operator, client);
  const { stat } = (await client.getData(scene.payroll)).value;
  traces.push(...[stat.czxid, stat.pzxid].map(formatZxid));
  known['sessions'] = [formatSessionId(BigInt(`0x${client.getSessionId().toString('hex')}`))];
  words.push(...traces);
  for (const user of [operator, ann]) await scene.startOwnWork(user, files);
  tools = (await operator.mcp('tools/list', {})).tools;
});
afterAll(async () => {
  for (const client of clients) client.close();
  await host?.stop();
  for (const server of servers) await server.close();
  for (const dir of dirs) await removeDir(dir);
});

const places = ['/', '/app', own, `${own}/kafka`, ...Object.values(paths)];

/** The user's own IDs, and the operator's IDs, which the user might guess. */
async function paramsFor(
  user: Caller,
  { id: route }: Route,
  only?: string,
): Promise<Record<string, string>[]> {
  const kind = /([a-z-]+)\/\[(id|stream)\]/.exec(route)?.[1];
  if (kind === undefined) return [{}];
  if (kind === 'backups') return files.map(({ id, name }) => ({ id, name }));
  const changes =
    kind === 'changes' ? (await operator.json('GET ./changes', null, {}, 'by=all&limit=200')).changes : [];
  const ids = [
    ...(user.ids[kind] ?? []),
    ...(operator.ids[kind] ?? []),
    ...(known[kind] ?? []),
    ...changes.map(({ id }: { id: number }) => String(id)),
  ];
  return (only === undefined ? [...new Set([...ids, 'unknown'])] : [only]).flatMap((id) => {
    const items = route.endsWith('[seq]') ? jobs().store.items.page(id, { limit: 200 }) : [{ seq: 0 }];
    return items.map(({ seq }) => ({ id, seq: String(seq), stream: id }));
  });
}

/** Builds query strings from the parameters that the route's schema accepts. */
function queriesFor({ id, handler }: Route, path: string): string[] {
  const { shape = {} } = (handler.spec.query ?? {}) as { shape?: object };
  const given = Object.entries({ path, role: 'worker', name: 'a.proto', by: 'all', below: '1', node: '/' });
  const base = new URLSearchParams(given.filter(([name]) => name in shape)).toString();
  if (id.endsWith('/export')) return exportFormats.map((format) => `${base}&format=${format}`);
  if (id.endsWith('saved-watches/differences'))
    return ['watch=/', 'watch=/&q=a', 'watch=/&group=same&path=/'];
  if (id.endsWith('/client')) return ['address=127.0.0.1', `session=${known['sessions']![0]}`];
  const times = 'at' in shape && 'path' in shape ? [base, `${base}&at=${scene.times.before}`] : [base];
  if ('rows' in shape) return times.flatMap((query) => [query, `${query}&rows=100`]);
  return 'reveal' in shape ? times.flatMap((query) => [query, `${query}&reveal=1`]) : times;
}

function bodyFor({ id, method }: Route, path: string, params: Record<string, string>): unknown {
  if (id.endsWith('[cluster]/commands')) return { member: `127.0.0.1:${servers[0]!.port}`, word: 'mntr' };
  if (id === fullId('POST ./acl/lockout')) return { path, acl: aclView(openAcl) };
  if (id === fullId('PUT ./acl')) return { path, acl: aclView(openAcl), aversion: 0 };
  if (id.includes('/uploads') && method !== 'GET' && method !== 'DELETE') return new Blob(['{}']);
  if (method === 'PUT' && /backups|checks|saved-comparisons/.test(id)) {
    const folder = id.includes('backups')
      ? { folder: defaultBackupFolder(), paths: [files.find((file) => file.id === params['id'])!.root] }
      : {};
    const body = JSON.parse(JSON.stringify(bodies[id]).replaceAll('"/a"', JSON.stringify(path)));
    return { ...body, ...folder, name: `changed ${params['id']}` };
  }
  return JSON.parse(JSON.stringify(bodies[id] ?? null).replaceAll('"/a"', JSON.stringify(path)));
}

async function callAll(some: readonly Route[], at: readonly string[], only?: string): Promise<void> {
  for (const route of some) {
    const takesPath =
      queriesFor(route, '/')[0]!.includes('path=') || JSON.stringify(bodies[route.id] ?? '').includes('"/a"');
    for (const user of users)
      for (const params of await paramsFor(user, route, only))
        for (const path of takesPath ? at : [own])
          for (const query of queriesFor(route, path)) {
            const body = bodyFor(route, path, params);
            const headers = body instanceof Blob ? { 'content-type': 'application/octet-stream' } : undefined;
            await user.ask(route.id, { params, query, body, headers }, `${route.id} ${query}`, params['id']);
          }
  }
}

async function callTools(user: Caller): Promise<void> {
  for (const { name, inputSchema } of tools) {
    const takes = inputSchema.properties ?? {};
    for (const path of 'path' in takes ? places : [own]) {
      const given = {
        cluster: 'main',
        path,
        text: scene.valueStart,
        otherPath: `${own}/cart`,
        action: 'delete',
        reason: 'test',
      };
      const input = Object.fromEntries(Object.entries(given).filter(([key]) => key in takes));
      const result = await user.mcp('tools/call', { name, arguments: input }, `tool ${name} ${path}`);
      if (result.isError !== true) answered.add(`tool ${name}`);
    }
  }
}

function leaks(): string[] {
  const { closedValue, closedDigest, outside } = markers;
  const hidden = new Map([
    [ann, words],
    [rita, Object.values(markers).filter((word) => word !== outside)],
    [operator, [closedValue, closedDigest]],
  ]);
  return [...hidden].flatMap(([user, own]) =>
    own.flatMap((word) =>
      [...(user.seen.get(word) ?? [])].map(
        (label) => `${user.headers['x-forwarded-user']} gets ${word}: ${label}`,
      ),
    ),
  );
}

const withMethod = (...methods: string[]): Route[] =>
  routes.filter(({ method }) => methods.includes(method)).sort((one, other) => (one.id < other.id ? -1 : 1));

/** A watch begins a new part of the planted history, after which its earlier points in time cannot be read. */
const isOfWatches = ({ id }: Route): boolean => /saved-watches|changes\/stream/.test(id);

/** No read, download or tool shows what a user may not see. */
async function checkReads(): Promise<void> {
  for (const read of ['sessions', 'watches', 'ensemble']) await operator.json(`POST ./${read}`);
  const isExport = ({ id }: Route): boolean => id.endsWith('/export');
  await callAll(withMethod('GET').filter(isExport), ['/', `${own}/kafka/config`]);
  await callAll(
    withMethod('GET').filter((route) => !isExport(route) && !isOfWatches(route)),
    places,
  );
  for (const user of users) await callTools(user);
  expect(leaks()).toEqual([]);
}

/** An undo does not write a value that an ACL hid into a znode that is open now. */
async function checkUndo(): Promise<void> {
  const path = paths.opened;
  const [{ id }] = (await ann.json('GET ./changes', null, {}, `by=others&kinds=set&path=${path}`)).changes;
  expect((await ann.ask('POST ./changes/[id]/undo', { params: { id } })).text).toContain('valueHidden');
  for (const body of [
    { kind: 'change', change: { op: 'undo', path, id } },
    { kind: 'undoChanges', path, from: scene.times.before },
  ])
    expect(await ann.start('jobs', body)).toMatchObject({ left: [{ path, why: 'valueHidden' }] });
}

/** No plan leaks hidden data, before or after it runs. Returns the data that the console stored for the plans. */
async function checkPlans(): Promise<string> {
  const ofJob = withMethod('GET').filter(({ id }) => id.includes('/jobs/'));
  const plans = await scene.plansOf(ann, operator);
  let planned = '';
  for (const [author, body] of plans) {
    const { id, state } = await author.start('jobs', body);
    expect(state, JSON.stringify(body)).toBe('planned');
    for (const { data, args } of jobs().store.items.all(id))
      planned += `${data?.toString()} ${JSON.stringify(args)}`;
    await callAll(ofJob, [own], id);
  }
  const change = { op: 'set', path: `${own}/live`, data: scene.base64(markers.masked), version: 0 };
  const waiting = await operator.start('jobs', { kind: 'change', change });
  expect(await operator.json('POST ./jobs/[id]', { without: 'ask' }, { id: waiting.id })).toMatchObject({
    state: 'waiting',
  });
  await callAll(ofJob, [own], waiting.id);
  await rita.json('POST ./jobs/[id]/approval', { decision: 'approve' }, { id: waiting.id });
  expect(await rita.ended('jobs', waiting.id)).toMatchObject({ state: 'done' });
  const { id } = await ann.start('jobs', { kind: 'undoChanges', path: own, from: scene.times.before });
  await ann.json('POST ./jobs/[id]', { confirm: 'orders', allowLockout: true }, { id });
  expect(await ann.ended('jobs', id)).toMatchObject({ state: 'done' });
  await callAll(ofJob, [own], id);
  await callAll(
    withMethod('GET').filter((route) => /changes|node$/.test(route.id) && !isOfWatches(route)),
    places,
  );
  for (const user of users) user.ids['jobs'] = user.ids['jobs']?.slice(-2) ?? [];
  expect(leaks()).toEqual([]);
  return planned;
}

/** The stream of live changes does not leak hidden data. */
async function checkStream(): Promise<void> {
  const request = new Request('http://127.0.0.1:3000/api', { headers: ann.headers });
  const { handler } = routes.find(({ id }) => id === fullId('GET ./events'))!;
  const response = await handler(request, { params: Promise.resolve({ cluster: 'main' }) });
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  const readUpTo = async (pattern: RegExp): Promise<string> => {
    while (!pattern.test(text)) text += (await reader.read()).value!.toString();
    return pattern.exec(text)![1]!;
  };
  const stream = await readUpTo(/"stream":"([^"]+)"/);
  await ann.json(
    'PUT ./events/[stream]',
    { watches: ['/', own].map((path) => ({ path, mode: 'subtree' })) },
    { stream },
  );
  await clients[0]!.setData(scene.payroll, Buffer.from(markers.outside), -1);
  await clients[0]!.setData(paths.masked, Buffer.from(markers.masked), -1);
  await clients[0]!.setData(`${own}/cart`, Buffer.from('last'), -1);
  await readUpTo(/(orders\/cart)/);
  await reader.cancel();
  ann.search(Buffer.from(text), 'the stream');
  expect(leaks()).toEqual([]);
}

/** Watches, and a script that resumes from the start of the history, get only what their user may see. */
async function checkWatches(): Promise<void> {
  for (const user of users) await watchesOf('main', user.headers).add({ path: '/' });
  await clients[0]!.setData(scene.payroll, Buffer.from(markers.outside), -1);
  await clients[0]!.setData(paths.credential, Buffer.from(markers.credential), -1);
  await clients[0]!.setData(`${own}/live`, Buffer.from(`${markers.masked} again`), -1);
  await clients[0]!.setData(`${own}/cart`, Buffer.from('watched'), -1);
  for (const user of users) {
    const script = await watchesOf('main', user.headers).openChanges('path=/&lastEventId=0');
    await until('the last change', () => (script.text().includes('"text":"watched"') ? true : undefined));
    script.close();
    user.search(Buffer.from(script.text()), 'the stream of changes');
    await user.json('GET ./changes', null, {}, 'watch=all&q=a');
  }
  await callAll(withMethod('GET').filter(isOfWatches), [own]);
  expect(leaks()).toEqual([]);
}

/** The markers appear in the operator’s responses and in stored plans. */
function checkMarkersAppear(planned: string): void {
  const routesWith = (word: string) =>
    new Set([...(operator.seen.get(word) ?? [])].map((label) => label.split(' ')[1])).size;
  expect(routesWith(markers.outside)).toBeGreaterThan(25);
  expect(routesWith(markers.otherCluster)).toBeGreaterThan(8);
  for (const word of [markers.masked, markers.credential, markers.deletedCredential])
    expect(routesWith(word), word).toBeGreaterThan(1);
  expect(wordsIn(Buffer.from(planned), [markers.closedValue, markers.closedDigest])).toHaveLength(2);
}

/** No write request leaks hidden data, and neither does the history afterwards. */
async function checkWrites(): Promise<void> {
  // The console keeps only the newest searches and comparisons.
  const startAgain = async (): Promise<void> => {
    await operator.start('searches', { path: '/zookeeper', text: 'cart', places: ['name'] });
    await operator.start('comparisons', { left: scene.tree('/zookeeper'), right: scene.tree('/zookeeper') });
  };
  await startAgain();
  await callAll(withMethod('PUT', 'PATCH'), [`${own}/cart`]);
  await callAll(
    routes.filter(({ id }) => id === fullId('POST ./values')),
    places,
  );
  await callAll(withMethod('POST'), [`${own}/cart`]);
  for (const user of users) for (const id of user.ids['jobs'] ?? []) await user.ended('jobs', id);
  await callAll(
    withMethod('GET').filter(({ id }) => /changes$|audit|timeline/.test(id)),
    ['/', own],
  );
  await startAgain();
  await callAll(
    withMethod('DELETE').sort((one, other) => other.id.length - one.id.length),
    [`${own}/cart`],
  );
  expect(leaks()).toEqual([]);
}

/** Every route and tool has succeeded, or is listed with the reason why it cannot. */
function checkEveryRouteSucceeded(): void {
  const all = [...routes.map(({ id }) => id), ...tools.map(({ name }) => `tool ${name}`)];
  const missing = all.filter((id) => !answered.has(id));
  const listed = Object.values(unreachable).flat().map(fullId);
  expect(missing.filter((id) => !listed.includes(id)).map((id) => `${id}: ${refusals.get(id)}`)).toEqual([]);
  expect(listed.filter((id) => !all.includes(id))).toEqual([]);
}

// The steps are one test, because the writes destroy what the reads need, and two steps judge all earlier responses.
test('no route, download, tool, plan or stream shows what a user may not see', async () => {
  await checkReads();
  await checkUndo();
  const planned = await checkPlans();
  await checkStream();
  await checkWatches();
  checkMarkersAppear(planned);
  await checkWrites();
  checkEveryRouteSucceeded();
}, 600_000);

test('finds a marker in every encoding, including nested ones', () => {
  const value = Buffer.from(`{"a":"${markers.masked}"}`);
  const encodings: ((bytes: Buffer) => Buffer)[] = [
    (bytes) => bytes,
    (bytes) => Buffer.from(`"${bytes.toString('base64')}"`),
    (bytes) => Buffer.from(`0x${bytes.toString('hex')}`),
    (bytes) => gzipSync(bytes),
    (bytes) => Buffer.from(zipSync({ file: bytes })),
  ];
  for (const outer of encodings)
    for (const inner of encodings)
      expect(wordsIn(outer(inner(value)), Object.values(markers))).toEqual([markers.masked]);
});
