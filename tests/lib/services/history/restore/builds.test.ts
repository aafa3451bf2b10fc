import { spawn, type ChildProcess } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { GET as getFile } from '@/app/api/clusters/[cluster]/recovery-builds/[id]/file/route';
import { DELETE, GET as getBuild } from '@/app/api/clusters/[cluster]/recovery-builds/[id]/route';
import { POST } from '@/app/api/clusters/[cluster]/recovery-builds/route';
import { PUT } from '@/app/api/clusters/[cluster]/recovery-retention/route';
import { GET as getSpan } from '@/app/api/clusters/[cluster]/recovery/span/route';
import type { RecoveryBuild } from '@/lib/api/recovery-builds';
import { clock } from '@/lib/config/clock';
import { defaultHistorySettings } from '@/lib/config/history-schema';
import { consoleHost } from '@/lib/config/host';
import { formatZxid } from '@/lib/protocol/zxid';
import { accounts } from '@/lib/services/core/access/accounts';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { recorderFolder } from '@/lib/services/core/journal/recorded-history';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import { SpanScene, treeOf, type State } from '../../../../server/recorder/span-scene';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
} from '../../../../support/console-host';
import { asUser, loginWith } from '../../../../support/people';
import { until } from '../../../../support/wait';

/** The routes read a recorder's files while the whole ensemble is down. Before that, an empty member replaced the tree. */

const roles = [
  { name: 'operators', who: ['user:op', 'user:other'], can: ['backups', 'reveal'] },
  { name: 'masked', who: ['user:masked', 'user:partial'], can: ['backups'] },
  { name: 'partial', who: ['user:partial'], on: { paths: ['/app/**'] }, can: ['all'] },
  { name: 'readers', who: ['user:reader'], can: ['read', 'reveal'] },
];
const headers = asUser('op');
let scene: SpanScene;
let host: ServicesHost;
let states: State[];
let empty: State;
let builds: string;
let folder: string;

beforeAll(async () => {
  scene = await SpanScene.create();
  await scene.startMember();
  await scene.startRecorder();
  await scene.follow();
  scene.aheadMs = 3_600_000;
  states = [await scene.create('/app', 'kept'), await scene.create('/app/a'), await scene.create('/app/b')];
  await scene.stopMember();
  scene.nowMs += 60_000;
  await scene.startMember({ isEmpty: true });
  await scene.follow();
  empty = await scene.create('/new');
  await scene.stopRecorder();
  await scene.stopMember();
});
afterAll(() => rmSync(scene.home, { recursive: true, force: true }));

// Tests leave builds and delete recorded files, so each gets a new console with a copy of the recorder's folder.
beforeEach(() => {
  const history = { ...defaultHistorySettings, restore: { hours: 2, bytes: 2 ** 25 } };
  const main = cluster('main', [scene.ports[0]!], { readOnly: true });
  const rooted = cluster('rooted', [scene.ports[0]!], { chroot: '/app', history });
  host = startServices([main, rooted], undefined, loginWith(roles));
  builds = path.join(host.dataDir, 'console', 'recovery-builds');
  mkdirSync(path.join(builds, 'left-by-a-crash'), { recursive: true });
  folder = recorderFolder(main);
  cpSync(scene.folder, folder, { recursive: true });
  lineageOf('main').observe(50_000n << 32n);
});
afterEach(() => host?.stop());

const start = (body: Partial<BodyOf<typeof POST>> & { at: string | number }, user = 'op', id = 'main') =>
  callRoute(POST, 'POST', id, { body: { ids: ['1'], ...body }, headers: asUser(user) });

const ended = (id: string): Promise<RecoveryBuild> =>
  until('the build has ended', async () => {
    const { body } = await callRoute(getBuild, 'GET', 'main', { params: { id }, headers });
    return body.state === 'ready' || body.state === 'failed' ? (body as RecoveryBuild) : undefined;
  });

function download(id: string, user = 'op', method = 'GET'): Promise<Response> {
  const request = new Request('http://127.0.0.1:3000/api', {
    method,
    headers: { host: '127.0.0.1:3000', ...asUser(user) },
  });
  return getFile(request, { params: Promise.resolve({ cluster: 'main', id }) });
}

test('lists spans while all members are down, and sets the retention unless the config file does', async () => {
  const { body } = await callRoute(getSpan, 'GET', 'main', { headers });
  expect(body).toMatchObject({ recorder: 'off', refusal: null, retention: { hours: 24, bytes: 2 ** 30 } });
  expect(body.spans).toMatchObject([
    { to: { at: states[2]!.atMs, zxid: formatZxid(states[2]!.zxid) }, ending: 'replaced', znodes: 7 },
    { to: { at: empty.atMs }, ending: null, znodes: 5 },
  ]);
  const reader = await callRoute(getSpan, 'GET', 'main', { headers: asUser('reader') });
  expect(reader.body.refusal).toBe('permission');
  expect(JSON.stringify(reader.body)).not.toContain(host.dataDir);

  const set = (id: string, hours: number) =>
    callRoute(PUT, 'PUT', id, { headers, body: { hours, bytes: 2 ** 26 } });
  expect((await set('main', 72)).body.retention).toEqual({ hours: 72, bytes: 2 ** 26, isConfigured: false });
  expect((await set('main', 0)).status).toBe(400);
  expect((await set('rooted', 72)).body.error!.message).toContain('history.restore');
});

test('a build requires both permissions on the whole cluster, no chroot, and a time within a span', async () => {
  const at = states[0]!.atMs;
  const codeOf = async (...request: Parameters<typeof start>) => (await start(...request)).body.error?.code;
  for (const user of ['masked', 'partial', 'reader'])
    expect(await codeOf({ at }, user), user).toBe('FORBIDDEN');
  expect(await codeOf({ at }, 'op', 'rooted')).toBe('OUTSIDE_CHROOT');
  for (const outside of [at - 60_000, states[2]!.atMs + 1, empty.atMs + 1, '0x900000001'])
    expect(await codeOf({ at: outside })).toBe('MOMENT_UNKNOWN');
  for (const body of [
    { at: formatZxid(empty.zxid) },
    { at, ids: ['1', '1'] },
    { at, ids: ['../1'] },
    { at, ids: undefined },
  ])
    expect(await codeOf(body), JSON.stringify(body)).toBe('BAD_REQUEST');
});

test('the archive has a folder per member with the tree at that time, and is in the audit log', async () => {
  const { id } = (await start({ at: states[0]!.atMs + 500, ids: ['1', '2', '5'] })).body;
  expect((await start({ at: empty.atMs }, 'other')).body.error!.code).toBe('TOO_MANY');
  const { plan, laterSpans, file, failure } = await ended(id);
  expect([failure, laterSpans]).toEqual([null, 1]);
  expect(plan).toMatchObject({
    zxid: formatZxid(states[0]!.zxid),
    at: states[0]!.atMs,
    lost: { transactions: 2 },
  });
  expect(plan!.lost.subtrees.map(({ path: znode }) => znode)).toEqual(['/app/a', '/app/b']);
  expect(plan!.epoch).toBeGreaterThan(50_000);
  expect([readdirSync(builds), readdirSync(path.join(builds, id))]).toEqual([[id], ['archive.zip']]);
  expect([(await download(id, 'other')).status, (await download(id, 'masked')).status]).toEqual([404, 403]);
  // A body that nobody reads would leave its file open.
  expect(await download(id, 'op', 'HEAD')).toMatchObject({ status: 204, body: null });

  const response = await download(id);
  await callRoute(DELETE, 'DELETE', 'main', { params: { id }, headers });
  const bytes = new Uint8Array(await response.arrayBuffer());
  expect(readdirSync(builds)).toEqual([]);
  expect(response.headers.get('content-length')).toBe(String(bytes.length));
  expect(() => unzipSync(bytes.subarray(0, -30))).toThrow();
  const files = unzipSync(bytes);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(scene.home, name)), { recursive: true });
    writeFileSync(path.join(scene.home, name), content);
  }
  for (const member of ['1', '2', '5']) {
    expect(Buffer.from(files[`${member}/myid`]!).toString()).toBe(`${member}\n`);
    expect(Buffer.from(files[`${member}/version-2/currentEpoch`]!).toString()).toBe(String(plan!.epoch));
    const { database } = await loadSource(await findSource(path.join(scene.home, member)), {});
    expect(treeOf(database)).toEqual(states[0]!.tree);
  }
  const lines = JSON.stringify(accounts().audit.between(0, 1_000, {}));
  for (const text of ['recoveryBuild', 'download', file!.name]) expect(lines).toContain(text);
});

test('a build that is abandoned, killed or loses its source to a purge leaves no process or file', async () => {
  const started = vi.spyOn(consoleHost(), 'startProgram');
  const timers = vi.spyOn(clock, 'after');
  onTestFinished(() => void vi.restoreAllMocks());
  const child = (): ChildProcess => started.mock.results.at(-1)!.value;
  const point = { at: formatZxid(empty.zxid), near: states[0]!.atMs };

  const abandoned = (await start(point)).body.id;
  await timers.mock.calls.findLast(([delayMs]) => delayMs === 180_000)![1]();
  expect([child().killed, readdirSync(builds)]).toEqual([true, []]);
  expect((await download(abandoned)).status).toBe(404);

  started.mockImplementationOnce(() =>
    spawn(process.execPath, ['-e', 'process.kill(process.pid, "SIGKILL")'], {
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      serialization: 'advanced',
    }),
  );
  expect((await ended((await start(point)).body.id)).failure?.kind).toBe('memory');

  started.mockRestore();
  const { startProgram } = consoleHost();
  vi.spyOn(consoleHost(), 'startProgram').mockImplementationOnce((...program) => {
    rmSync(path.join(folder, 'tree', 'earlier'), { recursive: true });
    return startProgram(...program);
  });
  expect((await ended((await start(point)).body.id)).failure?.kind).toBe('gone');
  await expect.poll(() => readdirSync(builds), { timeout: 60_000 }).toEqual([]);
});

test('a folder from an earlier release has a span before its recorder starts', async () => {
  const current = path.join(folder, 'tree', 'version-2');
  rmSync(path.join(folder, 'tree', 'earlier'), { recursive: true, force: true });
  for (const name of ['span.json', 'span-end.json']) rmSync(path.join(current, name));
  const { spans } = (await callRoute(getSpan, 'GET', 'main', { headers })).body;
  expect(spans).toMatchObject([{ to: { zxid: formatZxid(empty.zxid) } }]);
  const { plan, state } = await ended((await start({ at: spans[0]!.to.zxid })).body.id);
  expect([state, plan?.zxid]).toEqual(['ready', formatZxid(empty.zxid)]);
  expect(existsSync(path.join(current, 'span.json'))).toBe(false);
});
