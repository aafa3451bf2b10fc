import { afterAll, beforeAll, expect, test } from 'vitest';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { javaInteger, startLearningLimits } from '@/lib/services/core/probes/member-limits';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { exported, plan, run, upload } from '../../../../support/import-jobs';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { freePorts } from '../../../../support/ports';
import { removeDir, tempDir } from '../../../../support/temp';

// Members with a non-default jute.maxbuffer, which their AdminServers report.
const raisedBytes = 4_194_304;
const loweredBytes = 65_536;
let dir: string;
let host: ServicesHost;
const servers: InProcessServer[] = [];
let raised: ZooKeeperClient;
let lowered: ZooKeeperClient;

beforeAll(async () => {
  dir = await tempDir('member-limits');
  const adminPorts = await freePorts(2);
  for (const [index, bytes] of [raisedBytes, loweredBytes].entries()) {
    const settings = { 'admin.enableServer': 'true', 'admin.serverPort': adminPorts[index]! };
    const properties = { 'jute.maxbuffer': String(bytes) };
    servers.push(await startInProcess(`${dir}/${index}`, settings, properties));
  }
  const adminOf = (index: number) => ({ adminServer: `http://{host}:${adminPorts[index]}/commands` });
  const clusters = servers.map(({ port }, index) => cluster('cl'[index]!, [port], adminOf(index)));
  const silent = cluster('silent', [servers[0]!.port]);
  const reported = cluster('told', [servers[0]!.port], { juteMaxBuffer: raisedBytes });
  host = startServices([...clusters, silent, reported]);
  startLearningLimits();
  raised = connectTo(servers[0]!.port, { requestBytesMax: raisedBytes });
  lowered = connectTo(servers[1]!.port);
});

afterAll(async () => {
  raised?.close();
  lowered?.close();
  await host?.stop();
  for (const server of servers) await server.close();
  await removeDir(dir);
});

const large = (fill: string) => Buffer.alloc(2_500_000, `{"host":"${fill}"}`);
const save = (path: string, value: Buffer, version: number, id = 'c') =>
  callRoute(data.PUT, 'PUT', id, { body: { path, data: value.toString('base64'), version } });
/** `toEqual` takes minutes on buffers of this size. */
const isAt = async (path: string, value: Buffer) => (await raised.getData(path)).value.data?.equals(value);

test('with a raised limit, large values can be saved, undone, copied, deleted and imported', async () => {
  await raised.create('/shop', null, openAcl, 'persistent');
  await raised.create('/shop/list', large('a'), openAcl, 'persistent');
  expect((await save('/shop/list', large('b'), 0)).status).toBe(200);
  expect(await isAt('/shop/list', large('b'))).toBe(true);
  const [change] = (await callRoute(changes.GET, 'GET', 'c', { query: { path: '/shop/list' } })).body.changes;
  await callRoute(undo.POST, 'POST', 'c', { params: { id: String(change!.id) } });
  expect(await isAt('/shop/list', large('a'))).toBe(true);
  const file = await exported('/shop', 'backup');
  const from = { cluster: 'c', paths: ['/shop'] };
  expect(await run(await plan({ kind: 'copyTree', from, to: '/copy' }))).toMatchObject({ state: 'done' });
  expect(await isAt('/copy/list', large('a'))).toBe(true);
  const deletion = await plan({ kind: 'deleteTree', paths: ['/shop'] });
  expect(deletion).toMatchObject({ lostCount: 0, undo: { kept: 'all' } });
  const deleted = await run(deletion, 'shop');
  expect(await run(await plan({ kind: 'restore', job: deleted.id }))).toMatchObject({ state: 'done' });
  expect(await isAt('/shop/list', large('a'))).toBe(true);
  const { id } = await upload(file);
  const copy = await plan({ kind: 'import', path: '/imported', upload: id, overwrite: true, prune: false });
  expect(await run(copy)).toMatchObject({ state: 'done' });
  expect(await isAt('/imported/list', large('a'))).toBe(true);
});

test('enforces a lowered limit without losing the session', async () => {
  await lowered.create('/small', null, openAcl, 'persistent');
  expect((await save('/small', Buffer.alloc(60_000), 0, 'l')).status).toBe(200);
  const before = clusterSession(cluster('l', [])).view();
  const refused = await save('/small', Buffer.alloc(70_000), 1, 'l');
  expect(refused.body.error).toMatchObject({ code: 'TOO_LARGE', details: { limit: loweredBytes } });
  const name = `127.0.0.1:${servers[1]!.port}`;
  expect(refused.body.error!.message).toContain(`at most ${loweredBytes} (jute.maxbuffer of ${name}`);
  expect(clusterSession(cluster('l', [])).view()).toMatchObject({ since: before.since, state: 'connected' });
});

test('assumes the default limit if members report none, unless juteMaxBuffer is set', async () => {
  await raised.create('/large', large('a'), openAcl, 'persistent');
  const refused = await save('/large', large('c'), 0, 'silent');
  expect(refused.body.error).toMatchObject({ code: 'TOO_LARGE', details: { limit: 1_048_575 } });
  expect(refused.body.error!.message).toContain('set juteMaxBuffer in zoodeck.yaml');
  expect((await save('/large', large('c'), 0, 'told')).status).toBe(200);
});

test('parses the property as Java does', () => {
  const texts = ['4194304', '0x400000', '#FF', '010', '0', '-5', '4m', '', '09', undefined];
  expect(texts.map(javaInteger)).toEqual([4_194_304, 4_194_304, 255, 8, 0, -5, null, null, null, null]);
});
