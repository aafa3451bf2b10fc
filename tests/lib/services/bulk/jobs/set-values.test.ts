import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, permissions } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { journal } from '@/lib/services/core/journal/journal';
import { Random } from '../../../../sim/random';
import { connectTo } from '../../../../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
} from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { startInterceptor, type Fate, type Interceptor } from '../../../../support/intercept';
import { asUser, loginWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

// The user may only read and edit, which must be enough to save values and to undo that.
const roles = [{ name: 'editors', who: ['*'], can: ['read', 'edit'] }];
const headers = asUser('eve');
const limit = 20_000;
let dir: string;
let server: InProcessServer;
let proxy: Interceptor;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('set-values');
  server = await startInProcess(dir, { forceSync: 'no' });
  proxy = await startInterceptor(server.port);
  host = startServices([cluster('c', [proxy.port], { juteMaxBuffer: limit })], undefined, loginWith(roles));
  client = connectTo(server.port);
});
afterEach(() => void (proxy.before = null));
afterAll(async () => {
  await client?.close();
  await host?.stop();
  await proxy?.stop();
  await server?.close();
  await removeDir(dir);
});

const request = (body: BodyOf<typeof jobs.POST>) => callRoute(jobs.POST, 'POST', 'c', { headers, body });
const settled = ({ id }: JobView) =>
  until(
    'the job is neither planning nor running',
    async () => {
      const view = (await callRoute(job.GET, 'GET', 'c', { headers, params: { id } })).body as JobView;
      return ['planning', 'running'].includes(view.state) ? undefined : view;
    },
    undefined,
    2,
  );
const plan = async (body: BodyOf<typeof jobs.POST>) => settled((await request(body)).body);
const run = async ({ id }: JobView) =>
  settled((await callRoute(job.POST, 'POST', 'c', { headers, params: { id }, body: {} })).body);

type Values = Record<string, string | null>;

async function setValues(values: Values) {
  const entries = Object.entries(values).map(async ([path, text]) => {
    const { version, czxid } = (await client.exists(path)).value!;
    return { path, data: text && Buffer.from(text).toString('base64'), version, czxid: formatZxid(czxid) };
  });
  return { kind: 'setValues' as const, values: await Promise.all(entries) };
}

/** Omits the znodes that do not exist. */
async function read(paths: readonly string[]): Promise<Values> {
  const found: Values = {};
  for (const path of paths)
    if ((await client.exists(path)).value !== null)
      found[path] = (await client.getData(path)).value.data?.toString() ?? null;
  return found;
}

const journaled = ({ id }: JobView): string[] =>
  journal()
    .jobItems(id, Number.MAX_SAFE_INTEGER, 1_000)
    .flatMap(({ row }) => (row.outcome === 'done' ? [row.path] : []))
    .sort();

/** Each prevents the transaction, and applies its change to the model. */
const obstacles: Record<string, (path: string, model: Values) => Promise<unknown>> = {
  changed: (path, model) => client.setData(path, Buffer.from((model[path] = 'theirs')), -1),
  deleted: (path, model) => client.delete(path, -1).then(() => delete model[path]),
  readOnly: (path) => client.setACL(path, [{ ...openAcl[0]!, perms: permissions.READ }], -1),
  async recreated(path, model) {
    await client.delete(path, -1);
    await client.create(path, Buffer.from((model[path] = 'theirs')), openAcl, 'persistent');
  },
};
const times = ['never', 'beforePlan', 'beforeRun', 'beforeTransaction'] as const;

async function saveWithObstacle(seed: number): Promise<void> {
  const random = new Random(seed);
  const pick = <Item>(items: readonly Item[]): Item => items[random.int(0, items.length - 1)]!;
  const all = Array.from({ length: random.int(2, 6) }, (_, at) => `/seed${seed}/n${at}`);
  const model: Values = Object.fromEntries(all.map((path) => [path, `old ${path}`]));
  await plant(client, model as Record<string, string>);
  const paths = all.slice(random.int(0, 1));
  const mine = Object.fromEntries(paths.map((path) => [path, pick(['', null, `新 ${path}`])]));
  const kind = Object.keys(obstacles)[Math.floor(seed / times.length) % 4]!;
  // Members do not check the czxid, so a recreation is only prevented before the console's last read.
  const time = times[Math.min(seed % times.length, kind === 'recreated' ? 2 : 3)];
  const culprit = pick(paths);
  const interfere = () => obstacles[kind]!(culprit, model);

  const body = await setValues(mine);
  if (time === 'beforePlan') await interfere();
  const reply = await request(body);
  if (time === 'beforePlan' && kind !== 'readOnly') {
    expect(reply.body.error).toMatchObject({ code: 'VERSION_CONFLICT', details: { paths: [culprit] } });
    return expect(await read(all)).toEqual(model);
  }
  const planned = await settled(reply.body);
  if (time === 'beforeRun') await interfere();
  let transactions = 0;
  proxy.before = async ({ isTransaction }) => {
    if (isTransaction && (transactions += 1) === 1 && time === 'beforeTransaction') await interfere();
  };
  const ended = await run(planned);
  if (time !== 'never') {
    expect(await read(all)).toEqual(model);
    expect([ended.state, ended.done, journaled(ended)]).toEqual(['failed', 0, []]);
    return expect(ended.faults.filter(({ code }) => code !== 'DEPENDS')).toMatchObject([{ path: culprit }]);
  }
  expect(await read(all)).toEqual({ ...model, ...mine });
  expect([ended.state, transactions, journaled(ended)]).toEqual(['done', 1, paths]);
  const undone = await run(await plan({ kind: 'restore', job: ended.id }));
  expect([undone.state, transactions, await read(all)]).toEqual(['done', 2, model]);
}

const seeds = Array.from({ length: Number(process.env['SET_VALUES_SEEDS'] ?? 16) }, (_, seed) => seed);

test.each(seeds)('sets all values in one transaction, or none (seed %i)', saveWithObstacle);

test.each<Fate>(['loseRequest', 'loseReply'])('sets each value once after %s', async (fate) => {
  const paths = [`/${fate}/a`, `/${fate}/b`];
  await plant(client, Object.fromEntries(paths.map((path) => [path, 'old'])));
  const planned = await plan(await setValues(Object.fromEntries(paths.map((path) => [path, 'new']))));
  proxy.before = async ({ isTransaction }) => {
    if (isTransaction) proxy.before = null;
    return isTransaction ? fate : 'pass';
  };
  const ended = await run(planned);
  expect([ended.state, journaled(ended)]).toEqual(['done', paths]);
  for (const path of paths) expect((await client.exists(path)).value!.version).toBe(1);
});

test('an undo restores nothing if a value changes after its plan', async () => {
  await plant(client, { '/undo/a': 'old', '/undo/b': 'old' });
  const saved = await run(await plan(await setValues({ '/undo/a': 'new', '/undo/b': 'new' })));
  const undo = await plan({ kind: 'restore', job: saved.id });
  await client.setData('/undo/b', Buffer.from('theirs'), -1);
  expect((await run(undo)).state).toBe('failed');
  expect(await read(['/undo/a', '/undo/b'])).toEqual({ '/undo/a': 'new', '/undo/b': 'theirs' });
});

test('fills a transaction to the last byte, refuses one more, and still restores larger values', async () => {
  const old = { '/big/a': 'o'.repeat(15_000), '/big/b': 'o'.repeat(15_000) };
  await plant(client, old);
  const sized = (extra: number) => setValues({ '/big/a': 'a', '/big/b': 'b'.repeat(limit - 72 + extra) });
  expect((await request(await sized(1))).body.error).toMatchObject({
    code: 'TOO_LARGE',
    message: expect.stringContaining('20001 bytes, and members accept at most 20000'),
  });
  let bytes = 0;
  proxy.before = async (sent) => void (bytes = Math.max(bytes, sent.bytes));
  const saved = await run(await plan(await sized(0)));
  expect([saved.state, bytes]).toEqual(['done', limit]);
  await run(await plan({ kind: 'restore', job: saved.id }));
  expect(await read(Object.keys(old))).toEqual(old);
});

test('refuses a znode that is listed twice', async () => {
  const value = { path: '/twice', data: null, version: 0 };
  const { body } = await request({ kind: 'setValues' as const, values: [value, value] });
  expect(body.error!.message).toBe('/twice is listed more than once.');
});
