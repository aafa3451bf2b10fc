import { afterEach, beforeEach, expect, test } from 'vitest';
import * as acl from '@/app/api/clusters/[cluster]/acl/route';
import * as data from '@/app/api/clusters/[cluster]/data/route';
import * as approval from '@/app/api/clusters/[cluster]/jobs/[id]/approval/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import type { AuditFilter } from '@/lib/access/accounts/audit';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import type { ZooKeeperClient } from '@/lib/client/client';
import { consoleHost } from '@/lib/config/host';
import { setConfiguredSettings } from '@/lib/config/live-settings';
import { openAcl } from '@/lib/protocol/data';
import { jobs as jobRegistry } from '@/lib/services/bulk/jobs/lifecycle/registry';
import { accounts } from '@/lib/services/core/access/accounts';
import { allConditions } from '@/lib/services/health/alerts/conditions';
import { withApprovalOutcome } from '@/lib/services/health/alerts/approval-alerts';
import { cleanupOf } from '../../../../support/cleanups';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../../../../support/console-host';
import { startInProcess, type InProcessServer } from '../../../../support/in-process';
import { plant } from '../../../../support/plant';
import { removeDir, tempDir } from '../../../../support/temp';
import { until } from '../../../../support/wait';
import { asUser as as, rulesWith } from '../../../../support/people';

// Ann and Bob may do everything, but changes below /live need a second person. Eve may change znodes too, and approve nothing. Rita only reads.
let dir: string;
let server: InProcessServer;
let host: ServicesHost;
let client: ZooKeeperClient;
const local = () => cluster('a', [server.port]);

beforeEach(async () => {
  dir = await tempDir('approval');
  server = await startInProcess(dir);
  const access = rulesWith(
    [
      { name: 'team', who: ['user:ann', 'user:bob'], can: ['all'] },
      { name: 'editors', who: ['user:eve'], can: ['edit', 'jobs'] },
      { name: 'readers', who: ['user:rita'], can: ['read'] },
      { name: 'spelled', who: ['user:ANN'], can: ['all'] },
    ],
    { approval: [{ paths: ['/live/**'] }] },
  );
  host = startServices([local()], undefined, access);
  client = connectTo(server.port);
  await client.create('/live', Buffer.from('old'), openAcl, 'persistent');
});
afterEach(async () => {
  client?.close();
  await host?.stop();
  await server?.close();
  await removeDir(dir);
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const value = async (path = '/live') => (await client.getData(path)).value.data?.toString();
const version = async () => (await client.exists('/live')).value!.version;

async function settled(who: string, id: string, moving: readonly string[]): Promise<JobView> {
  return until('the job moved on', async () => {
    const { body } = await callRoute(job.GET, 'GET', 'a', { params: { id }, headers: as(who) });
    return moving.includes(body.state) ? undefined : (body as JobView);
  });
}
async function planned(who: string, request: JobRequest): Promise<JobView> {
  const { body } = await callRoute(jobs.POST, 'POST', 'a', { body: request, headers: as(who) });
  return settled(who, body.id, ['planning']);
}
const run = (who: string, id: string, body: object, reason = 'because') =>
  callRoute(job.POST, 'POST', 'a', {
    params: { id },
    body,
    headers: { ...as(who), 'x-zoodeck-reason': encodeURIComponent(reason) },
  });
const decide = (who: string, id: string, decision: 'approve' | 'refuse', note = '') =>
  callRoute(approval.POST, 'POST', 'a', { params: { id }, body: { decision, note }, headers: as(who) });
const auditOf = (filter: AuditFilter) =>
  accounts()
    .audit.between(0, 1e9, filter)
    .map(({ act, who, reason }) => [act, who, reason]);
const setTo = async (text: string): Promise<JobRequest> => ({
  kind: 'change',
  change: { op: 'set', path: '/live', data: base64(text), version: await version() },
});

test('rejects a direct set, ACL change or create that needs approval', async () => {
  const change = { headers: as('ann') };
  const answers = [
    await callRoute(data.PUT, 'PUT', 'a', { ...change, body: { path: '/live', data: null, version: 0 } }),
    await callRoute(acl.PUT, 'PUT', 'a', {
      ...change,
      body: {
        path: '/live',
        acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }],
        aversion: 0,
      },
    }),
    await callRoute(node.POST, 'POST', 'a', {
      ...change,
      body: { path: '/live/x/y', data: null, acl: null, mode: 'persistent', parents: true },
    }),
  ];
  expect(answers.map(({ body }) => body.error!.code)).toEqual(answers.map(() => 'APPROVAL_REQUIRED'));
  expect(await value()).toBe('old');
});

test('a grant waits for approval, and neither its view nor the audit log has a digest hash', async () => {
  const hash = 'zCF1zTmRqJrTnjnoHKyrTWIPGbI=';
  const grant = [{ scheme: 'digest', id: `alice:${hash}`, permissions: ['READ' as const] }];
  const plan = await planned('ann', { kind: 'aclChange', paths: ['/live'], grant });
  expect((await run('ann', plan.id, {})).body.error!.code).toBe('APPROVAL_REQUIRED');
  expect((await run('ann', plan.id, { without: 'ask' })).body.state).toBe('waiting');
  await decide('bob', plan.id, 'approve');
  const done = await settled('rita', plan.id, ['running']);
  expect(done).toMatchObject({ state: 'done', aclChange: { groups: [{ count: 1 }] } });
  expect((await client.getACL('/live')).value.acl).toHaveLength(2);
  expect(JSON.stringify([done, accounts().audit.between(0, 1e9, {})])).not.toContain(hash);
});

test('a cleanup skips a child that was used while it waited for approval', async () => {
  await plant(client, { '/live/used/state': 'a', '/live/used/input': 'b', '/live/old/state': 'c' });
  const plan = await planned('ann', await cleanupOf('/live'));
  expect((await run('ann', plan.id, { confirm: 'live', without: 'ask' })).body.state).toBe('waiting');
  await client.setData('/live/used/state', null, -1);
  await decide('bob', plan.id, 'approve');
  const listed = [{ path: '/live/used', why: 'value' }];
  expect(await settled('ann', plan.id, ['running'])).toMatchObject({
    state: 'done',
    done: 2,
    skipped: { listed },
  });
  expect(await value('/live/used/input')).toBe('b');
  const lines = accounts()
    .audit.between(0, 1e9, {})
    .filter(({ act }) => act === 'deleteChildren');
  expect(lines.at(-1)).toMatchObject({
    result: 'partial',
    details: { items: 2, planned: 5, code: 'CHILDREN_SKIPPED' },
  });
});

test('a plan waits for approval, raises an alert, and runs when another user approves it', async () => {
  const plan = await planned('ann', await setTo('new'));
  expect(plan).toMatchObject({ items: 1, needsApproval: true });
  expect((await run('ann', plan.id, {})).body.error!.code).toBe('APPROVAL_REQUIRED');
  expect((await run('ann', plan.id, { without: 'ask' }, 'ticket 7')).body).toMatchObject({
    state: 'waiting',
    mayDecide: false,
    approval: { asked: { name: 'ann', note: 'ticket 7' }, decided: null },
  });
  expect(allConditions(local()).map(({ text }) => text)).toContainEqual(
    expect.stringContaining('ann requested approval: set /live. Reason: ticket 7.'),
  );
  const alert = allConditions(local()).find(({ kind }) => kind === `approval-${plan.id.slice(0, 8)}`)!;
  expect((await decide('ann', plan.id, 'approve')).status).toBe(403);
  expect((await decide('eve', plan.id, 'approve')).status).toBe(403);
  expect(await value()).toBe('old');
  expect(
    (await callRoute(job.GET, 'GET', 'a', { params: { id: plan.id }, headers: as('bob') })).body.mayDecide,
  ).toBe(true);
  await decide('bob', plan.id, 'approve', 'looks right');
  expect(await settled('ann', plan.id, ['running'])).toMatchObject({
    state: 'done',
    by: { name: 'ann', reason: 'ticket 7' },
    approval: { decided: { name: 'bob', how: 'approved' } },
  });
  expect(await value()).toBe('new');
  expect(withApprovalOutcome(alert).text).toBe(
    'bob approved the request from ann: set /live. Note: looks right.',
  );
  expect(auditOf({ result: 'done', who: 'user:bob' })).toEqual([['approve', 'user:bob', 'looks right']]);
  expect(auditOf({ result: 'done', who: 'user:ann' })).toEqual([
    ['requestApproval', 'user:ann', 'ticket 7'],
    ['change', 'user:ann', 'ticket 7'],
  ]);
});

test('the audit log records a rejection under the name of the user who rejected', async () => {
  const plan = await planned('ann', await setTo('unwanted'));
  await run('ann', plan.id, { without: 'ask' });
  await decide('bob', plan.id, 'refuse', 'not today');
  expect(auditOf({ act: 'reject' })).toEqual([['reject', 'user:bob', 'not today']]);
});

test('two approvals at the same time run a plan once', async () => {
  const plan = await planned('ann', await setTo('once'));
  await run('ann', plan.id, { without: 'ask' });
  const before = await version();
  const answers = await Promise.all([decide('bob', plan.id, 'approve'), decide('bob', plan.id, 'approve')]);
  expect(answers.map(({ status }) => status)).toEqual([200, 200]);
  expect(await settled('ann', plan.id, ['running'])).toMatchObject({ state: 'done', done: 1, faultCount: 0 });
  expect(await version()).toBe(before + 1);
});

test('a rejected plan keeps the rejection note and never runs', async () => {
  const plan = await planned('ann', await setTo('refused'));
  await run('ann', plan.id, { without: 'ask' });
  expect((await decide('bob', plan.id, 'refuse', 'not today')).body).toMatchObject({
    state: 'refused',
    approval: { decided: { how: 'refused', note: 'not today' } },
  });
  expect((await decide('bob', plan.id, 'approve')).body.state).toBe('refused');
  expect((await run('ann', plan.id, { without: 'emergency' })).body.state).toBe('refused');
  expect(await value()).toBe('old');
});

test('an approved plan does not overwrite a znode that changed after planning', async () => {
  const plan = await planned('ann', await setTo('late'));
  await run('ann', plan.id, { without: 'ask' });
  await client.setData('/live', Buffer.from('by somebody else'), -1);
  await decide('bob', plan.id, 'approve');
  const ended = await settled('bob', plan.id, ['running']);
  expect(ended).toMatchObject({ state: 'failed', faults: [{ path: '/live', code: 'CHANGED' }] });
  expect(await value()).toBe('by somebody else');
});

test('an emergency needs a reason, runs at once and alerts the others', async () => {
  const plan = await planned('eve', await setTo('urgent'));
  expect((await run('eve', plan.id, { without: 'emergency' }, ' ')).body.error!.code).toBe('REASON_REQUIRED');
  await run('eve', plan.id, { without: 'emergency' }, 'all is down');
  const ended = await settled('eve', plan.id, ['running']);
  expect(ended).toMatchObject({ state: 'done', by: { reason: 'Emergency: all is down' } });
  expect(await value()).toBe('urgent');
  expect(allConditions(local()).map(({ tone, text }) => [tone, text])).toContainEqual([
    'danger',
    expect.stringContaining('eve changed without approval, as an emergency: set /live.'),
  ]);
});

test('users cannot approve their own plan, even if forwarded or with their name in another case', async () => {
  const plan = await planned('ann', await setTo('forwarded'));
  expect((await run('eve', plan.id, { without: 'ask' })).body.state).toBe('waiting');
  for (const who of ['ann', 'ANN']) expect((await decide(who, plan.id, 'approve')).status).toBe(403);
  expect((await decide('bob', plan.id, 'refuse')).body).toEqual(
    expect.not.objectContaining({ author: expect.anything() }),
  );
  expect(await value()).not.toBe('forwarded');
});

test('a reader can neither forward nor withdraw a colleague’s plan', async () => {
  const plan = await planned('ann', await setTo('withdrawn'));
  const withdraw = (who: string) =>
    callRoute(job.DELETE, 'DELETE', 'a', { params: { id: plan.id }, headers: as(who) });
  expect((await run('rita', plan.id, { without: 'ask' })).status).toBe(403);
  await run('ann', plan.id, { without: 'ask' });
  expect((await withdraw('rita')).status).toBe(403);
  expect((await withdraw('ann')).body.state).toBe('cancelled');
});

test('plans and approves a create with missing parents, and an ACL change', async () => {
  const made = await planned('ann', {
    kind: 'change',
    change: { op: 'create', path: '/live/a/b', data: base64('x'), acl: null },
  });
  expect(made.sample.map(({ op, path }) => `${op} ${path}`)).toEqual(['create /live/a', 'create /live/a/b']);
  await run('ann', made.id, { without: 'ask' });
  await decide('bob', made.id, 'approve');
  expect((await settled('ann', made.id, ['running'])).state).toBe('done');
  expect(await value('/live/a/b')).toBe('x');
  const acls = await planned('ann', {
    kind: 'change',
    change: {
      op: 'acl',
      path: '/live/a',
      acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }],
      aversion: 0,
    },
  });
  await run('ann', acls.id, { without: 'ask' });
  await decide('bob', acls.id, 'approve');
  expect((await settled('ann', acls.id, ['running'])).state).toBe('done');
  expect((await client.getACL('/live/a')).value.acl).toHaveLength(1);
});

const listedFor = async (who: string, path?: string) =>
  (await callRoute(jobs.GET, 'GET', 'a', { headers: as(who), query: path === undefined ? {} : { path } }))
    .body.jobs as JobView[];

test('a pending request is found by its path and stays listed until it is withdrawn', async () => {
  const change = { op: 'create', path: '/live/new/leaf', data: null, acl: null } as const;
  const { id } = await planned('ann', { kind: 'change', change });
  await run('ann', id, { without: 'ask' });
  for (let count = 0; count < 21; count += 1) await planned('bob', await setTo(`draft ${count}`));
  const isListed = async (path?: string) => (await listedFor('rita', path)).some((one) => one.id === id);
  for (const path of [undefined, '/live', '/live/new', '/live/new/leaf'])
    expect(await isListed(path), path).toBe(true);
  for (const path of ['/', '/live/other', '/live/new/leaf/below'])
    expect(await isListed(path), path).toBe(false);
  expect([(await settled('ann', id, [])).isOwn, (await settled('bob', id, [])).isOwn]).toEqual([true, false]);

  await callRoute(job.DELETE, 'DELETE', 'a', { params: { id }, headers: as('ann') });
  expect(await isListed('/live/new')).toBe(false);
  expect(
    auditOf({})
      .filter(([act]) => act === 'withdrawApproval')
      .at(-1),
  ).toEqual(['withdrawApproval', 'user:ann', null]);
});

test('a job counts as undone only if its undo skipped nothing', async () => {
  const finish = async (request: JobRequest, confirm?: string) => {
    const { id } = await planned('ann', request);
    await run('ann', id, { confirm });
    return settled('ann', id, ['running']);
  };
  for (const isOvertaken of [false, true]) {
    const paths = [`/free-${isOvertaken}-1`, `/free-${isOvertaken}-2`];
    for (const path of paths) await client.create(path, null, openAcl, 'persistent');
    const { id } = await finish({ kind: 'deleteTree', paths }, '2');
    if (isOvertaken) await client.create(paths[0]!, Buffer.from('another'), openAcl, 'persistent');
    const undo = await finish({ kind: 'restore', job: id });
    expect(undo).toMatchObject({ state: 'done', undoes: { entry: { kind: 'deleteChildren' } } });
    expect((await settled('ann', id, [])).isUndone).toBe(!isOvertaken);
  }
});

test('an undo shows the session only to users with permission to see clients', async () => {
  const { id } = await planned('ann', await setTo('draft'));
  const { store } = jobRegistry();
  const stored = store.get(id)!;
  const undoes = { session: '0x1', client: '10.0.0.7', address: '10.0.0.7', from: 5 };
  store.put({ ...stored, facts: { ...stored.facts, undoes } });
  expect((await settled('ann', id, [])).undoes).toEqual(undoes);
  expect((await settled('rita', id, [])).undoes).toEqual({ from: 5 });
});

test('a rule that a reload adds also covers the plans that were made before', async () => {
  await client.create('/later', null, openAcl, 'persistent');
  const open = [{ scheme: 'world', id: 'anyone', permissions: ['READ' as const, 'ADMIN' as const] }];
  const plans = [
    await planned('ann', { kind: 'deleteTree', paths: ['/later'] }),
    await planned('ann', { kind: 'change', change: { op: 'acl', path: '/later', acl: open, aversion: 0 } }),
  ];
  const { settings } = consoleHost();
  const rules = rulesWith([], { approval: [{ paths: ['/later/**'] }] }).approval;
  await setConfiguredSettings({ ...settings, access: { ...settings.access, approval: rules } });
  for (const { id, needsApproval } of plans) {
    expect(needsApproval).toBe(false);
    expect((await run('ann', id, { confirm: 'later' })).body.error!.code).toBe('APPROVAL_REQUIRED');
    expect(await settled('ann', id, [])).toMatchObject({ state: 'planned', needsApproval: true });
  }
});

test('an approved copy writes only the values that its plan saw, and all of those', async () => {
  const names = Array.from({ length: 220 }, (_, at) => `n${at}`);
  await plant(client, Object.fromEntries(names.map((name) => [`/source/${name}`, 'seen'])));
  const from = { cluster: 'a', paths: ['/source'] };
  const plan = await planned('ann', { kind: 'copyTree', from, to: '/live/copy', into: false });
  expect(plan.liveSources).toBeUndefined();
  await run('ann', plan.id, { without: 'ask' });
  for (const name of names.slice(20)) await client.setData(`/source/${name}`, Buffer.from('unseen'), -1);
  await decide('bob', plan.id, 'approve');
  expect(await settled('bob', plan.id, ['running'])).toMatchObject({
    state: 'failed',
    done: 21,
    faultCount: 200,
  });
});
