import { afterEach, beforeEach, expect, test } from 'vitest';
import * as approval from '@/app/api/clusters/[cluster]/jobs/[id]/approval/route';
import * as item from '@/app/api/clusters/[cluster]/jobs/[id]/items/[seq]/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import type { AclEntry } from '@/lib/api/common';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { asUser, rulesWith } from '../../../../support/people';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';

// A znode and its missing parents are one request for approval. The cluster has the chroot /jail.
let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;

beforeEach(async () => {
  dir = await tempDir('approved-parents');
  server = await startInProcess(dir);
  client = connectTo(server.port);
  await client.create('/jail', null, openAcl, 'persistent');
  const access = rulesWith(
    [
      { name: 'team', who: ['user:ann', 'user:bob'], can: ['all'] },
      { name: 'editor', who: ['user:eve'], can: ['edit'], on: { paths: ['/db/**'] } },
      { name: 'pool', who: ['user:pat'], can: ['edit', 'approve'], on: { paths: ['/db/pool/**'] } },
    ],
    { approval: [{ paths: ['/db/**'] }], masked: [{ paths: ['/db/pool/password'] }] },
  );
  host = startServices([{ ...cluster('a', [server.port]), chroot: '/jail' }], undefined, access);
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const settled = (who: string, id: string): Promise<JobView> =>
  until('the job has settled', async () => {
    const { body } = await callRoute(job.GET, 'GET', 'a', { params: { id }, headers: asUser(who) });
    return ['planning', 'running'].includes(body.state) ? undefined : (body as JobView);
  });
async function plan(who: string, body: JobRequest): Promise<JobView> {
  return settled(who, (await callRoute(jobs.POST, 'POST', 'a', { body, headers: asUser(who) })).body.id);
}
async function request(who: string, body: JobRequest): Promise<string> {
  const { id } = await plan(who, body);
  await callRoute(job.POST, 'POST', 'a', { params: { id }, body: { without: 'ask' }, headers: asUser(who) });
  return id;
}
const decide = (who: string, id: string) =>
  callRoute(approval.POST, 'POST', 'a', {
    params: { id },
    body: { decision: 'approve' },
    headers: asUser(who),
  });
async function approve(id: string): Promise<JobView> {
  await decide('bob', id);
  return settled('bob', id);
}
const create = (path: string, acl: AclEntry[] | null = null): JobRequest => ({
  kind: 'change',
  change: { op: 'create', path, data: btoa('hunter2'), acl },
});
const read = async (path: string) => (await client.getData(`/jail${path}`)).value;
const childrenOf = async (path: string) => (await client.getChildren(`/jail${path}`)).value.children;

test('one approval creates all znodes in one transaction, and one more undoes them', async () => {
  const id = await request('eve', create('/db/pool/size'));
  expect((await settled('bob', id)).sample.map(({ path }) => path)).toEqual([
    '/db',
    '/db/pool',
    '/db/pool/size',
  ]);
  expect((await approve(id)).state).toBe('done');
  const leaf = await read('/db/pool/size');
  expect(await read('/db')).toMatchObject({ data: null, stat: { czxid: leaf.stat.czxid } });
  expect((await approve(await request('ann', { kind: 'restore', job: id }))).state).toBe('done');
  expect(await childrenOf('')).toEqual([]);
});

test('the parents get the ACL of the znode, even if it allows no children', async () => {
  const readOnly: AclEntry[] = [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }];
  expect((await approve(await request('eve', create('/db/pool/size', readOnly)))).state).toBe('done');
  for (const path of ['/db', '/db/pool', '/db/pool/size'])
    expect((await client.getACL(`/jail${path}`)).value.acl).toEqual([{ ...openAcl[0], perms: 1 }]);
});

test('a parent that appears in the meantime is used as it is, and the undo keeps it', async () => {
  const id = await request('eve', create('/db/pool/size'));
  await client.create('/jail/db', Buffer.from('theirs'), openAcl, 'persistent');
  expect(await approve(id)).toMatchObject({ state: 'done', faults: [] });
  expect(String((await read('/db/pool/size')).data)).toBe('hunter2');
  await approve(await request('ann', { kind: 'restore', job: id }));
  expect(String((await read('/db')).data)).toBe('theirs');
  expect(await childrenOf('/db')).toEqual([]);
});

test('the znode itself is not replaced if it appears in the meantime', async () => {
  const id = await request('eve', create('/db/size'));
  for (const path of ['/jail/db', '/jail/db/size']) await client.create(path, null, openAcl, 'persistent');
  expect((await approve(id)).faults).toMatchObject([{ path: '/db/size', code: 'NODEEXISTS' }]);
});

test('the requester and the approver need their permission for the parents too', async () => {
  expect((await plan('pat', create('/db/pool/size'))).error).toEqual({
    code: 'FORBIDDEN',
    message: `You don't have the "edit" permission for /db.`,
  });
  const id = await request('eve', create('/db/pool/size'));
  expect((await decide('pat', id)).status).toBe(404);
  expect(await childrenOf('')).toEqual([]);
});

test('the approver does not see a masked value', async () => {
  const id = await request('eve', create('/db/pool/password'));
  const listed = await callRoute(items.GET, 'GET', 'a', { params: { id }, headers: asUser('bob') });
  const seq = String(listed.body.items[2]!.seq);
  const { status, body } = await callRoute(item.GET, 'GET', 'a', {
    params: { id, seq },
    headers: asUser('bob'),
  });
  expect(status).toBe(200);
  expect(JSON.stringify(body)).not.toContain(btoa('hunter2'));
});
