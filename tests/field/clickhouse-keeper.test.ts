import { gunzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as children from '@/app/api/clusters/[cluster]/children/route';
import * as commands from '@/app/api/clusters/[cluster]/commands/route';
import * as createModes from '@/app/api/clusters/[cluster]/create-modes/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as ensemble from '@/app/api/clusters/[cluster]/ensemble/route';
import * as locks from '@/app/api/clusters/[cluster]/locks/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as quota from '@/app/api/clusters/[cluster]/quota/route';
import * as reconfig from '@/app/api/clusters/[cluster]/reconfig/route';
import * as sessions from '@/app/api/clusters/[cluster]/sessions/route';
import * as stats from '@/app/api/clusters/[cluster]/stats/route';
import * as watches from '@/app/api/clusters/[cluster]/watches/route';
import type { FourLetterWord } from '@/lib/api/four-letter-words';
import type { WatchEvent } from '@/lib/client/session-client';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { UpstreamWatches } from '@/lib/services/tree/live/upstream-watches';
import {
  type CallOptions,
  callRoute,
  cluster,
  type ServicesHost,
  startServices,
  type Handler,
} from '../support/console-host';
import { exported, plan, run } from '../support/import-jobs';
import { type Keeper, startKeeper } from '../support/keeper/server';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { until } from '../support/wait';

/** Tests the console's routes, one for each page and form, against ClickHouse Keeper. */

const releases = ['old', 'new'] as const;
const keepers = new Map<string, Keeper>();
let proxy: TcpProxy;
let host: ServicesHost;

beforeAll(async () => {
  for (const release of releases) keepers.set(release, await startKeeper(release));
  keepers.set('leaderless', await startKeeper('old', 'noleader'));
  proxy = await startTcpProxy(keepers.get('old')!.port);
  const clusters = [...keepers].map(([id, { port }]) => cluster(id, [port]));
  host = startServices([...clusters, cluster('cut', [proxy.port])]);
});
afterAll(async () => {
  await host?.stop();
  await proxy?.stop();
  for (const keeper of keepers.values()) await keeper.stop();
});

const open = [
  { scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
] as const;
const value = Buffer.from('v').toString('base64');

describe.each(releases)('%s ClickHouse Keeper', (id) => {
  const ask = async <Route extends Handler>(
    handler: Route,
    method: string,
    options: CallOptions<Route> = {},
  ) => (await callRoute(handler, method, id, options)).body;
  const at = (path: string) => ({ query: { path } });
  const create = (path: string, more: object = {}) =>
    ask(node.POST, 'POST', { body: { path, data: value, mode: 'persistent', acl: null, ...more } });

  // The console uses one session for everything, and no test may end it.
  const sessionId = () => clusterSession(cluster(id, [keepers.get(id)!.port])).use().status.sessionId;
  let opened: unknown;
  beforeAll(async () => {
    // The console detects ClickHouse Keeper from these replies.
    await ask(overview.GET, 'GET');
    await ask(node.GET, 'GET', at('/'));
    opened = sessionId();
  });
  afterEach(() => {
    expect(sessionId()).toBe(opened);
    expect(keepers.get(id)!.log()).not.toContain('is unknown');
  });

  test('the overview names product, version and zxid', async () => {
    const { members } = await ask(overview.GET, 'GET');
    expect(members).toMatchObject([
      { role: 'standalone', product: null, productName: 'ClickHouse Keeper', source: 'mntr', blindSpots: [] },
    ]);
    expect(members[0]!.version).toMatch(/^v2\d\.\d+\.\d+\.\d+-lts$/);
    expect(members[0]!.zxid).toMatch(/^0x[0-9a-f]+$/);
  });

  test('znodes are created, changed, planned and deleted', async () => {
    const created = await create('/clickhouse/x');
    expect(created).toMatchObject({ path: '/clickhouse/x', stat: { version: 0, dataLength: 1 } });
    expect(await create('/deep/a/b', { parents: true })).toMatchObject({ path: '/deep/a/b' });
    const body = { path: '/clickhouse/x', data: value, version: 0 };
    expect(await ask(data.PUT, 'PUT', { body })).toMatchObject({ stat: { version: 1 } });
    const readOnly = [{ ...open[0], permissions: ['READ', 'ADMIN'] }] as const;
    const asked = { path: '/clickhouse/x', acl: readOnly, aversion: 0 };
    expect(await ask(acl.PUT, 'PUT', { body: asked })).toMatchObject({ acl: readOnly });
    const planned = await plan({ kind: 'deleteTree', paths: ['/deep'] }, id);
    expect(planned).toMatchObject({ state: 'planned', ops: { delete: 3 } });
    expect(await run(planned, 'deep')).toMatchObject({ state: 'done' });
  });

  test('the open ACL is shown, exported and copied correctly', async () => {
    expect(await ask(node.GET, 'GET', at('/clickhouse/tables/t1'))).toMatchObject({
      acl: open,
      system: false,
    });
    const lines = gunzipSync(await exported('/', 'backup', id)).toString();
    expect(lines).toContain('"/clickhouse/tables/t1"');
    expect(lines).toContain('world');
    expect(lines).not.toContain('"/keeper');
    const from = { cluster: id, paths: ['/clickhouse/tables'] };
    const copied = await plan({ kind: 'copyTree', from, to: '/copied', into: false }, id);
    expect(await run(copied)).toMatchObject({ state: 'done' });
    expect(await ask(node.GET, 'GET', at('/copied/t1'))).toMatchObject({ acl: open });
  });

  test('/keeper is a system znode and cannot be deleted', async () => {
    expect(
      await ask(stats.POST, 'POST', { body: { path: '/', names: ['keeper', 'clickhouse'] } }),
    ).toMatchObject({
      children: [{ system: true }, { system: false }],
    });
    expect(await ask(node.GET, 'GET', at('/keeper'))).toMatchObject({ system: true });
    await expect(plan({ kind: 'deleteTree', paths: ['/keeper'] }, id)).rejects.toThrow(/\/keeper/);
  });

  test('reports missing features as unsupported', async () => {
    const { modes } = await ask(createModes.GET, 'GET', at('/clickhouse'));
    expect(modes.filter((mode: { supported: boolean }) => !mode.supported)).toHaveLength(3);
    const missing = [
      create('/clickhouse/c', { mode: 'container' }),
      create('/clickhouse/t', { mode: 'persistentWithTtl', ttlMs: 1_000 }),
      ask(quota.GET, 'GET', at('/clickhouse')),
      ask(reconfig.GET, 'GET'),
    ];
    for (const answer of await Promise.all(missing))
      expect(answer.error).toMatchObject({ code: 'UNSUPPORTED' });
  });

  test('parses its sessions, watches, members, locks and four-letter words', async () => {
    const { reading } = await ask(sessions.POST, 'POST');
    expect(reading!.sessions[0]).toMatchObject({ lastOp: 'Get', timeoutMs: 30_000 });
    expect(reading!.sources.map(({ asked }: { asked: string }) => asked)).toEqual(['cons', 'dump']);
    expect(reading!.sources[1]!.enableWith).toContain('four_letter_word_allow_list');
    expect(await ask(watches.POST, 'POST')).toMatchObject({ counts: { watches: 1 } });
    expect((await ask(ensemble.POST, 'POST')).reading!.members).toHaveLength(1);
    expect(await ask(locks.GET, 'GET', at('/clickhouse'))).toMatchObject({ queues: [] });
    expect(await ask(children.GET, 'GET', at('/'))).toMatchObject({ path: '/' });
    const member = `127.0.0.1:${keepers.get(id)!.port}`;
    const word = (name: FourLetterWord) => ask(commands.POST, 'POST', { body: { member, word: name } });
    for (const name of ['srvr', 'mntr', 'conf', 'envi', 'dirs', 'wchs'] as const)
      expect((await word(name)).table!.rows.length, name).toBeGreaterThan(1);
    expect((await word('hash')).error).toMatchObject({
      code: 'WORD_REFUSED',
      message: `${member} is ClickHouse Keeper, which has no hash.`,
    });
  });
});

describe('ClickHouse Keeper', () => {
  test('without a leader is reported as such by the overview and the tree', async () => {
    const ask = <Route extends Handler>(handler: Route, options: CallOptions<Route>) =>
      callRoute(handler, 'GET', 'leaderless', options);
    expect((await ask(overview.GET, {})).body.members).toMatchObject([{ up: true, role: 'looking' }]);
    const tree = await ask(children.GET, { query: { path: '/' } });
    expect(tree.body.error).toMatchObject({
      code: 'DISCONNECTED',
      message: expect.stringContaining('serves no requests: it has no quorum, or is still starting'),
    });
  });

  // The substitute for newer releases accepts persistent watches but never fires them.
  test('delivers consecutive changes live on a release without persistent watches', async () => {
    const events: WatchEvent[] = [];
    const session = clusterSession(cluster('old', [keepers.get('old')!.port]));
    const upstream = new UpstreamWatches(session, {
      onEvent: (event) => events.push(event),
      onGap: () => undefined,
      onStates: () => undefined,
    });
    expect(await upstream.subscribe({ path: '/clickhouse/task_queue', mode: 'node' }).state).toMatchObject({
      active: true,
    });
    for (let version = 0; version < 3; version += 1) {
      await session.use().setData('/clickhouse/task_queue', null, version);
      await until('the change', () => events.length > version || undefined);
    }
    expect(events.map(({ type }) => type)).toEqual(Array(3).fill('NodeDataChanged'));
  });

  test('watches survive a lost connection on a release without setWatches', async () => {
    const client = clusterSession(cluster('cut', [proxy.port])).use();
    const path = '/clickhouse/task_queue';
    const events: WatchEvent[] = [];
    client.onWatch((event) => events.push(event));
    await client.exists(path, true);
    await client.getChildren('/clickhouse/tables', true);
    proxy.refuse(true);
    proxy.cut();
    const body = { path, data: null, version: -1 };
    const other = clusterSession(cluster('old', [keepers.get('old')!.port])).use();
    await other.setData(body.path, null, -1);
    const attached = new Promise<void>((resolve) => client.onAttached(() => resolve()));
    proxy.refuse(false);
    await attached;
    expect(events).toMatchObject([{ type: 'NodeDataChanged', path }]);
    await other.create('/clickhouse/tables/t2', null, [], 'persistent');
    await until('the second event', () => events.length > 1 || undefined);
    expect(events[1]).toMatchObject({ type: 'NodeChildrenChanged', path: '/clickhouse/tables' });
  });
});
