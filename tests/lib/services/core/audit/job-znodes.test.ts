import { afterEach, beforeEach, expect, test } from 'vitest';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as approval from '@/app/api/clusters/[cluster]/jobs/[id]/approval/route';
import { moreHeader, type AuditLineView } from '@/lib/api/audit';
import { keptJobBytesMax } from '@/lib/api/changes';
import { csvRecords } from '@/lib/base/csv';
import type { ZooKeeperClient } from '@/lib/client/client';
import { jobs } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { accounts } from '@/lib/services/core/access/accounts';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { journal } from '@/lib/services/core/journal/journal';
import { userOf } from '../../../../support/authors';
import { fixBatchSizes } from '../../../../support/cleanups';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { startInterceptor, type Interceptor } from '../../../../support/intercept';
import { rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';
import { watchesOf } from '../../../../support/saved-watches';
import { until } from '../../../../support/wait';

let dir: string;
let server: InProcessServer;
let proxy: Interceptor;
let host: ServicesHost;
let client: ZooKeeperClient;
const ann = userOf('ann', 'a');
const bob = userOf('bob', 'a');
const otto = userOf('otto', 'a');

beforeEach(async () => {
  dir = await tempDir('job-znodes');
  server = await startInProcess(dir);
  proxy = await startInterceptor(server.port);
  const roles = [
    { name: 'team', who: ['user:ann', 'user:bob'], can: ['all'] },
    { name: 'orders', who: ['user:otto'], on: { paths: ['/app/orders/**'] }, can: ['read', 'audit'] },
  ];
  const rules = { approval: [{ paths: ['/live/**'] }], masked: [{ paths: ['/app/orders/key'] }] };
  const clusters = [cluster('a', [proxy.port]), cluster('b', [server.port], { chroot: '/b' })];
  host = startServices(clusters, undefined, rulesWith(roles, rules));
  client = connectTo(server.port);
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await proxy?.stop();
  await server?.close();
  await removeDir(dir);
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const setValues = (values: Record<string, string>) => ({
  kind: 'setValues' as const,
  values: Object.entries(values).map(([path, text]) => ({ path, data: base64(text), version: 0 })),
});
const authorsOf = async (path: string) => (await ann.audit({ path })).map(({ who }) => who);
const namesIn = async (path: string) => (await ann.changes({ path, below: '1' })).map(({ name }) => name);
const rowsOf = (csv: string) => [...csvRecords(csv, ',')].slice(1).map(({ cells }) => cells);

async function plantChildren(root: string, count: number): Promise<string[]> {
  const paths = Array.from({ length: count }, (_, at) => `${root}/n${String(at).padStart(5, '0')}`);
  await plant(client, Object.fromEntries(paths.map((path) => [path, 'old'])));
  return paths;
}

/** Runs `work` before the second transaction is sent. */
function duringJob(work: () => Promise<unknown>): void {
  fixBatchSizes();
  let transactions = 0;
  proxy.before = async ({ isTransaction }) => {
    if (isTransaction && (transactions += 1) === 2) await work();
  };
}

test('a job that one user stops and another resumes has each znode under the name that wrote it', async () => {
  const paths = await plantChildren('/big', 6_000);
  const planned = await ann.plan({ kind: 'deleteTree', paths: ['/big'] });
  duringJob(() => bob.stop(planned.id));
  const stopped = await ann.run(planned);
  const left = new Set((await client.getChildren('/big')).value.children.map((name) => `/big/${name}`));
  const early = paths.find((path) => !left.has(path))!;
  const late = [...left].at(-1)!;
  expect([await authorsOf(early), await authorsOf(late)]).toEqual([['user:ann'], []]);
  expect([await namesIn(early), await namesIn(late)]).toEqual([['ann'], []]);

  expect((await bob.run(stopped)).state).toBe('done');
  expect([await authorsOf(early), await authorsOf(late)]).toEqual([['user:ann'], ['user:bob']]);
  expect([await namesIn(early), await namesIn(late)]).toEqual([['ann'], ['bob']]);

  const counts = (await ann.audit({ path: '/big' })).flatMap(({ who, result, details }) =>
    result === 'started' ? [] : `${who} ${String(details?.['items'])}`,
  );
  expect(counts).toEqual([`user:ann ${stopped.done}`, `user:bob ${left.size + 1}`]);
  expect((await ann.changes({ by: 'all' }))[0]).toMatchObject({ name: 'ann', resumedBy: 'bob' });

  const csv = await (await ann.auditReply({ format: 'csv' })).text();
  const written = rowsOf(csv).flatMap(([, who, , , , , , , details]) => {
    expect(details!.length).toBeLessThan(32_767);
    return (JSON.parse(details!).znodes ?? []).map((path: string) => `${who} ${path}`);
  });
  const expected = [...paths, '/big'].map(
    (one) => `user:${left.has(one) || one === '/big' ? 'bob' : 'ann'} ${one}`,
  );
  expect(written.toSorted()).toEqual(expected.toSorted());

  await journal().reserve('another job', keptJobBytesMax);
  expect(await namesIn(late)).toEqual([]);
  expect(await authorsOf(late)).toEqual(['user:bob']);
  expect(accounts().audit.check().fault).toBeNull();
});

test('discarding an interrupted job is logged as that, and not as another deletion by its user', async () => {
  await plantChildren('/big', 3_000);
  const planned = await ann.plan({ kind: 'deleteTree', paths: ['/big'] });
  duringJob(() => ann.stop(planned.id));
  await ann.run(planned);
  jobs().store.put({ ...jobs().store.get(planned.id)!, state: 'interrupted' });
  const before = await ann.audit({ path: '/big' });
  await bob.stop(planned.id);
  expect(await ann.audit({ path: '/big' })).toEqual([
    ...before,
    expect.objectContaining({ who: 'user:bob', act: 'discardJob' }),
  ]);
});

test('a write during a job follows the job in the log', async () => {
  await plantChildren('/from', 1_500);
  let path = '';
  let write: Promise<unknown> | undefined;
  let whileRunning: unknown;
  duringJob(async () => {
    path = `/to/${(await client.getChildren('/to')).value.children[0]}`;
    whileRunning = await authorsOf(path);
    const body = { path, data: base64('new'), version: 0 };
    write = callRoute(data.PUT, 'PUT', 'a', { body, headers: bob.headers });
  });
  await ann.job({ kind: 'copyTree', from: { cluster: 'a', paths: ['/from'] }, to: '/to' });
  await write;
  expect(whileRunning).toEqual(['user:ann']);
  expect(await authorsOf(path)).toEqual(['user:ann', 'user:bob']);
  expect(accounts().audit.check().fault).toBeNull();
});

test('a job is not named for a znode that it kept, or that another client deleted', async () => {
  await plant(client, { '/t/changed': '', '/t/gone': '', '/t/deleted': '' });
  const planned = await ann.plan({ kind: 'deleteTree', paths: ['/t'] });
  await client.setData('/t/changed', Buffer.from('new'), -1);
  await client.delete('/t/gone', -1);
  await ann.run(planned);
  for (const [name, authors] of Object.entries({ changed: [], gone: [], deleted: ['ann'] })) {
    expect(await authorsOf(`/t/${name}`)).toEqual(authors.map((one) => `user:${one}`));
    expect(await namesIn(`/t/${name}`)).toEqual(authors);
  }
});

test('a transaction whose reply was lost is found', async () => {
  await plant(client, { '/app/a': '', '/app/b': '' });
  proxy.before = async ({ isTransaction }) => {
    if (!isTransaction) return 'pass';
    proxy.before = null;
    return 'loseReply';
  };
  await ann.job(setValues({ '/app/a': '1', '/app/b': '2' }));
  expect(await authorsOf('/app/b')).toEqual(['user:ann']);
});

test('an approved job names its requester and its approver', async () => {
  await plant(client, { '/live/a': '', '/live/b': '' });
  const { id } = await ann.run(await ann.plan(setValues({ '/live/a': '1', '/live/b': '2' })), {
    without: 'ask',
  });
  await callRoute(approval.POST, 'POST', 'a', {
    params: { id },
    body: { decision: 'approve' },
    headers: bob.headers,
  });
  await ann.after(id, 'running');
  expect(await ann.audit({ path: '/live/b' })).toMatchObject([
    { who: 'user:ann', result: 'done', details: { requester: 'ann', approver: 'bob', znodes: ['/live/b'] } },
  ]);
});

test('a move between clusters is found in each by its own znodes', async () => {
  await plant(client, { '/old/key': 'v', '/b': '' });
  await userOf('ann', 'b').job({ kind: 'moveTree', from: { cluster: 'a', paths: ['/old'] }, to: '/new' });
  expect(await ann.audit({ path: '/old/key' })).toMatchObject([{ who: 'user:ann', cluster: 'a' }]);
  expect(await ann.audit({ path: '/new/key' })).toMatchObject([{ who: 'user:ann', cluster: 'b' }]);
  expect(await namesIn('/old')).toEqual(['ann', 'ann']);
});

test('a limited user finds a wider job by their own znodes, and learns nothing else', async () => {
  await plant(client, { '/app/orders/pool': '', '/app/orders/key': '', '/app/payroll': '' });
  await ann.job(
    setValues({ '/app/orders/pool': 'fifty', '/app/orders/key': 'hunter', '/app/payroll': 'salary' }),
  );
  const lines = await otto.audit({});
  expect(lines).toMatchObject([{ who: 'user:ann', path: '/app/orders' }]);
  expect(lines[0]!.details).toEqual({ znodeCount: 2, znodes: ['/app/orders/pool', '/app/orders/key'] });
  for (const query of [{ text: 'payroll' }, { path: '/app/payroll' }, { text: '"items":3' }])
    expect(await otto.audit(query)).toEqual([]);
  const found = async (q: string) => (await otto.changes({ q })).map(({ path }) => path);
  expect([await found('fifty'), await found('hunter'), await found('salary')]).toEqual([
    ['/app/orders/pool'],
    [],
    [],
  ]);
  expect(await otto.changes({})).toHaveLength(2);
  expect((await otto.changesPage({ q: 'fifty' })).changes).toHaveLength(1);
  expect(await (await ann.auditReply({ limit: 'all' })).text()).not.toMatch(/fifty|hunter|salary/);
});

test('a job of an earlier release is marked as one whose znodes are unknown', async () => {
  recordAuditEvent({ act: 'bringOver', cluster: 'a', paths: ['/app'], details: { change: 1, items: 2 } });
  expect(await ann.audit({ path: '/app/a' })).toMatchObject([{ details: { znodesNotRecorded: true } }]);
  expect(await ann.audit({ path: '/apple' })).toEqual([]);
});

test('a list of entries is complete, or says that it is not', async () => {
  for (let at = 0; at < 1_100; at += 1) recordAuditEvent({ act: 'login' });
  const whole = await ann.auditReply({ format: 'csv', from: '0' });
  expect([rowsOf(await whole.text()).length, whole.headers.get(moreHeader)]).toEqual([1_100, null]);
  for (const query of [{ format: 'csv', limit: '5' }, { from: '0' }]) {
    const reply = await ann.auditReply(query);
    expect(reply.headers.get(moreHeader)).toBe('true');
    expect(await reply.text()).toContain('Older entries are missing');
  }
  const pageOf = async (limit: string) =>
    (await (await ann.auditReply({ format: 'json', limit })).json()) as {
      lines: AuditLineView[];
      more: boolean;
    };
  expect([(await pageOf('1099')).more, (await pageOf('1100')).more]).toEqual([true, false]);
});

test('an empty history has a recorded period only where a watch covers the znode', async () => {
  await plant(client, { '/watched/a': '', '/other': '' });
  const periodOf = async (path: string) => (await ann.changesPage({ by: 'all', path })).recordedPeriod;
  expect(await periodOf('/watched/a')).toBeNull();
  const watches = watchesOf('a', ann.headers);
  await watches.add({ path: '/watched', mode: 'subtree' });
  expect(
    await until('the watch is stored', async () => (await periodOf('/watched/a')) ?? undefined),
  ).toMatchObject({ hasAcls: false });
  expect(await periodOf('/other')).toBeNull();
  await client.setData('/watched/a', Buffer.from('new'), -1);
  expect(await periodOf('/watched/a')).toBeFalsy();
  await watches.remove('/watched');
  expect(await periodOf('/watched')).toBeNull();
});
