import { afterEach, beforeEach, expect, test } from 'vitest';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { accounts } from '@/lib/services/core/access/accounts';
import { connectTo } from '../../../../support/connect';
import {
  callRoute,
  cluster,
  startServices,
  type ServicesHost,
  type BodyOf,
} from '../../../../support/console-host';
import { holdTransaction } from '../../../../support/held-work';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser, loginWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

// Ann may change /orders but not its ACLs. Ben has all permissions on /payroll. Both may read /shared.
const roles = [
  { name: 'orders', who: ['user:ann'], on: { paths: ['/orders/**'] }, can: ['jobs', 'edit', 'delete'] },
  { name: 'payroll', who: ['user:ben'], on: { paths: ['/payroll/**'] }, can: ['all'] },
  { name: 'item', who: ['user:cy'], on: { paths: ['/inbox/n-0000000009/**'] }, can: ['jobs', 'edit'] },
  { name: 'all', who: ['*'], on: { paths: ['/shared/**'] }, can: ['read'] },
  { name: 'operators', who: ['group:sre'], can: ['all'] },
];
const children = 3_000;
const everybody = { ann: asUser('ann'), ben: asUser('ben'), operator: asUser('olga', 'sre') };
type Who = Readonly<Record<string, string>>;

let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
beforeEach(async () => {
  dir = await tempDir('job-rights');
  server = await startInProcess(dir);
  host = startServices(
    [cluster('a', [server.port]), cluster('b', [server.port])],
    undefined,
    loginWith(roles),
  );
  client = connectTo(server.port);
  for (const path of ['/orders', '/orders/old', '/payroll', '/payroll/may', '/shared', '/shared/base'])
    await client.create(path, Buffer.from(path), openAcl, 'persistent');
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const ask = (headers: Who, body: BodyOf<typeof jobs.POST>) =>
  callRoute(jobs.POST, 'POST', 'a', { headers, body });
const read = (headers: Who, id: string) => callRoute(job.GET, 'GET', 'a', { headers, params: { id } });
const run = (headers: Who, id: string, confirm?: string) =>
  callRoute(job.POST, 'POST', 'a', { headers, params: { id }, body: { confirm } });
const settled = (headers: Who, id: string): Promise<JobView> =>
  until('the job settled', async () => {
    const { body } = await read(headers, id);
    return ['planning', 'running'].includes(body.state) ? undefined : (body as JobView);
  });
const copy = (kind: 'copyTree' | 'moveTree', from: string, to: string, of = 'a') => ({
  kind,
  to,
  from: { cluster: of, paths: [from] },
});

test('rejects a job before planning unless the user has permission for every subtree', async () => {
  const refused = [
    { kind: 'deleteTree', paths: ['/orders/old', '/payroll'] },
    { kind: 'deleteTree', paths: ['/orders/../payroll'] },
    { kind: 'aclTree', paths: ['/orders'], acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }] },
    copy('copyTree', '/payroll', '/orders/stolen'),
    copy('copyTree', '/payroll', '/orders/stolen', 'b'),
    copy('copyTree', '/orders/old', '/payroll/put'),
    copy('moveTree', '/shared/base', '/orders/taken'),
    { kind: 'import', path: '/payroll', file: '', overwrite: false, prune: false },
  ] as const;
  for (const body of refused) {
    const { status } = await ask(everybody.ann, body);
    expect([400, 403], JSON.stringify(body)).toContain(status);
  }
  // The error is the same whether or not the znode exists.
  const there = await ask(everybody.ann, refused[3]!);
  const absent = await ask(everybody.ann, copy('copyTree', '/none', '/orders/x'));
  expect(there.body.error!.message.replace('/payroll', '/none')).toBe(absent.body.error!.message);
});

test('a copy needs only read permission on its source, and its job is hidden from other users', async () => {
  const { body } = await ask(everybody.ann, copy('copyTree', '/shared/base', '/orders/base'));
  expect(await settled(everybody.ann, body.id)).toMatchObject({ state: 'planned', items: 1 });
  for (const handler of [job.GET, items.GET]) {
    const theirs = await callRoute(handler, 'GET', 'a', { headers: everybody.ben, params: { id: body.id } });
    const unknown = await callRoute(handler, 'GET', 'a', { headers: everybody.ben, params: { id: 'none' } });
    expect([theirs.status, theirs.body.error!.message]).toEqual([404, unknown.body.error!.message]);
  }
  expect((await run(everybody.ben, body.id)).status).toBe(404);
  expect((await callRoute(jobs.GET, 'GET', 'a', { headers: everybody.ben })).body.jobs).toEqual([]);
  expect((await callRoute(jobs.GET, 'GET', 'a', { headers: everybody.ann })).body.jobs).toHaveLength(1);
  await run(everybody.ann, body.id);
  expect(await settled(everybody.ann, body.id)).toMatchObject({ state: 'done' });
});

test('undoing a job requires permission for each of its changes', async () => {
  const acl = [
    { scheme: 'world', id: 'anyone', permissions: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] },
  ] as const;
  const closed = [{ ...acl[0], permissions: ['READ', 'ADMIN'] }] as const;
  const { body } = await ask(everybody.operator, { kind: 'aclTree', paths: ['/orders/old'], acl: closed });
  await settled(everybody.operator, body.id);
  await run(everybody.operator, body.id);
  expect(await settled(everybody.operator, body.id)).toMatchObject({ state: 'done' });
  const undone = await ask(everybody.ann, { kind: 'restore', job: body.id });
  expect(await settled(everybody.ann, undone.body.id)).toMatchObject({
    state: 'failed',
    error: { code: 'FORBIDDEN' },
  });
  expect((await ask(everybody.ben, { kind: 'restore', job: body.id })).status).toBe(404);
  const allowed = await ask(everybody.operator, { kind: 'restore', job: body.id });
  expect(await settled(everybody.operator, allowed.body.id)).toMatchObject({ state: 'planned', items: 1 });
});

test('a job stops when its token is revoked, and the token’s owner can resume it', async () => {
  await client.create('/orders/many', null, openAcl, 'persistent');
  await client.multi(
    Array.from({ length: children }, (_, index) => ({
      op: 'create',
      data: null,
      acl: [...openAcl],
      flags: 0,
      path: `/orders/many/n${index}`,
    })) as Parameters<ZooKeeperClient['multi']>[0],
  );
  const { tokens } = accounts();
  const text = tokens.add({ name: 'deploy', owner: 'ann', groups: [], limits: null, ends: null });
  const deploy = { authorization: `Bearer ${text}` };
  const { body } = await ask(deploy, { kind: 'deleteTree', paths: ['/orders/many'] });
  await settled(deploy, body.id);
  const release = await holdTransaction('a', 1, () => run(deploy, body.id, 'many'));
  tokens.remove('deploy', 'ann');
  release();
  const ended = await settled(everybody.ann, body.id);
  expect(ended).toMatchObject({ state: 'interrupted', error: { code: 'FORBIDDEN' }, resumable: true });
  expect(ended.done).toBeLessThan(children);
  await run(everybody.ann, body.id, 'many');
  expect(await settled(everybody.ann, body.id)).toMatchObject({ state: 'done' });
});

test('the plan names a parent whose counter the user’s role may not advance', async () => {
  for (const path of ['/inbox', '/shared/base/n-0000000009'])
    await client.create(path, null, openAcl, 'persistent');
  const planned = async (who: Who, to: string) =>
    settled(who, (await ask(who, copy('copyTree', '/shared/base/n-0000000009', to))).body.id);
  expect(await planned(asUser('cy'), '/inbox/n-0000000009')).toMatchObject({
    items: 1,
    counterGaps: [{ path: '/inbox', next: 10, why: 'role', breaksOrder: true }],
  });
  expect((await planned(everybody.ann, '/orders/n-0000000009')).ops.counter).toBe(1);
});
