import { expect, test } from 'vitest';
import * as jobRoute from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { JobRequest, JobView } from '@/lib/api/jobs';
import { consoleHost } from '@/lib/config/host';
import { accounts } from '@/lib/services/core/access/accounts';
import { loginCookie } from '@/lib/services/core/access/identify';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { callRoute, cluster } from '../../../../support/console-host';
import { JobUser, reloadAccess, wideTree } from '../../../../support/job-user';
import { asUser, loginWith, rulesWith } from '../../../../support/people';
import { plant } from '../../../../support/plant';
import { serviceScenePerTest } from '../../../../support/service-scene';

/** Jobs and approval requests follow the present roles of the very account that made them. */

const admins = { name: 'admins', who: ['user:olga'], can: ['all'] };
const viewers = { name: 'viewers', who: ['*'], can: ['read'] };
const editors = {
  name: 'editors',
  who: ['group:dev', 'token:deploy'],
  can: ['edit', 'delete', 'acl', 'jobs'],
};
const scene = serviceScenePerTest(
  'present-roles',
  (port) => [cluster('a', [port])],
  rulesWith([admins, viewers, editors], { approval: [{ paths: ['/guarded/**'] }] }),
);
const olga = new JobUser(asUser('olga'));
const deletion = { kind: 'deleteTree', paths: ['/app'] } as const satisfies JobRequest;
const childrenOf = async (path: string) => (await scene.client.getChildren(path)).value.children.length;
const reloadRoles = (...roles: unknown[]) => reloadAccess({ roles: loginWith(roles).roles });

async function localUser(groups = ['dev']): Promise<JobUser> {
  const { users, logins } = accounts();
  await users.add('ann', 'a long password', groups);
  const id = logins.begin({ name: 'ann', groups, way: 'password', facts: {}, address: null });
  return new JobUser({ cookie: `${loginCookie()}=${id}` });
}

function token(owner: string | null = null, ends: number | null = null): JobUser {
  const way = owner === null ? null : 'password';
  const text = accounts().tokens.add({ name: 'deploy', owner, way, groups: [], limits: null, ends });
  return new JobUser({ authorization: `Bearer ${text}` });
}

async function personalToken(): Promise<JobUser> {
  await localUser();
  return token('ann');
}

const proxyUser = () => new JobUser(asUser('ann', 'dev'));
const loseGroups = () => accounts().users.update('ann', { groups: [] });
const visitAs = (...groups: string[]) => new JobUser(asUser('ann', ...groups)).settled({ id: 'none' });

async function replaceUser(): Promise<JobUser> {
  accounts().users.remove('ann');
  return localUser();
}

function replaceToken(): JobUser {
  accounts().tokens.remove('deploy');
  return token();
}

type Case = [name: string, login: () => JobUser | Promise<JobUser>, change: () => unknown, lost?: string];

const losses: Case[] = [
  ['a local user loses their groups', localUser, loseGroups, 'permission'],
  ['a local user is removed', localUser, () => accounts().users.remove('ann'), 'account'],
  ['a local user is disabled', localUser, () => accounts().users.setDisabled('ann', true), 'account'],
  ['another user gets the name and the groups', localUser, replaceUser, 'account'],
  ['the owner of a token loses their groups', personalToken, loseGroups, 'permission'],
  ['another token gets the name', token, replaceToken, 'account'],
  ['a request through the proxy lacks the group', proxyUser, () => visitAs('sales'), 'permission'],
  ['a reload removes the role', proxyUser, () => reloadRoles(admins, viewers), 'permission'],
];

test.each(losses)('a job stops after its current transaction if %s', async (_, login, change, lost) => {
  await plant(scene.client, wideTree('/app'));
  const user = await login();
  const job = await user.plan(deletion);
  let sent = 0;
  await user.startAnd(job, async () => {
    sent = JSON.parse(journalDatabase().prepare<{ sent: string }>('SELECT sent FROM jobs').get()!.sent).seqs
      .length;
    await change();
  });
  const stopped = await olga.settled(job);
  expect(stopped).toMatchObject({ state: 'interrupted', done: sent, error: { code: 'FORBIDDEN', lost } });
  expect(await childrenOf('/app')).toBe(1_500 - sent);
  expect(await olga.run(stopped)).toMatchObject({ state: 'done', error: null });
});

test.each(losses)('a request is not approved after %s', async (_, login, change) => {
  await plant(scene.client, { '/guarded/one': 'x' });
  const user = await login();
  const job = await user.run(await user.plan({ kind: 'deleteTree', paths: ['/guarded/one'] }), {
    without: 'ask',
  });
  await change();
  expect((await olga.decide(job)).body.error).toMatchObject({ code: 'REQUESTER_FORBIDDEN' });
  expect((await olga.decide(job, { decision: 'refuse' })).body.state).toBe('refused');
  expect(await childrenOf('/guarded')).toBe(1);
});

test.each<Case>([
  ['a new password', localUser, () => accounts().users.update('ann', { password: 'another password' })],
  ['one more group', localUser, () => accounts().users.update('ann', { groups: ['sales', 'dev'] })],
  ['other groups at the proxy', proxyUser, () => visitAs('dev', 'sales')],
  ['the removal of another role', token, () => reloadRoles(admins, editors)],
])('a job goes on after %s', async (_, login, change) => {
  await plant(scene.client, wideTree('/app'));
  const user = await login();
  const job = await user.plan(deletion);
  await user.startAnd(job, change);
  expect(await olga.settled(job)).toMatchObject({ state: 'done', done: 1_501 });
});

const readable = [{ scheme: 'world', id: 'anyone', permissions: ['READ', 'ADMIN'] }] as const;
const from = { cluster: 'a', paths: ['/app'] };
const kinds: Record<string, (user: JobUser) => Promise<JobView>> = {
  copy: (user) => user.plan({ kind: 'copyTree', from, to: '/copy' }),
  move: (user) => user.plan({ kind: 'moveTree', from, to: '/moved' }),
  'change of ACLs': (user) => user.plan({ kind: 'aclTree', paths: ['/app'], acl: readable }),
  replacement: (user) =>
    user.plan({
      kind: 'replaceText',
      text: 'value',
      replacement: 'other',
      znodes: Object.keys(wideTree('/app', 1_000)).map((path) => ({ path, version: 0 })),
    }),
  cleanup: (user) => user.plan({ kind: 'deleteChildren', path: '/app', olderThanDays: 1e-9 }),
  undo: async (user) => user.plan({ kind: 'restore', job: (await user.run(await user.plan(deletion))).id }),
};

test.each(Object.entries(kinds))('a %s stops too, and can be undone', async (name, plan) => {
  await plant(scene.client, wideTree('/app'));
  const user = await localUser();
  const job = await plan(user);
  await user.startAnd(job, loseGroups);
  const stopped = await olga.settled(job);
  expect(stopped).toMatchObject({ state: 'interrupted', resumable: true, error: { lost: 'permission' } });
  expect(stopped.done).toBeLessThan(1_500);
  expect((await new JobUser(asUser('vic')).start(stopped)).status).toBe(403);
  const undo = await olga.run(await olga.plan({ kind: 'restore', job: job.id }));
  expect(undo).toMatchObject({ state: 'done', done: stopped.done });
  if (name !== 'undo') expect(await childrenOf('/app')).toBe(1_500);
});

test('a job stops when its cluster becomes read-only', async () => {
  await plant(scene.client, wideTree('/app'));
  const job = await olga.plan(deletion);
  const { settings } = consoleHost();
  await olga.startAnd(job, () =>
    Object.assign(settings, { clusters: [{ ...settings.clusters[0], readOnly: true }] }),
  );
  expect(await olga.settled(job)).toMatchObject({
    state: 'interrupted',
    error: { code: 'READ_ONLY_CLUSTER' },
  });
});

test('a job does not begin if its user lacks a permission for its last change', async () => {
  await plant(scene.client, { '/app/one': 'x' });
  const job = await olga.plan({ kind: 'moveTree', from, to: '/moved' });
  reloadRoles(admins, { ...editors, can: ['edit', 'jobs'] });
  expect((await proxyUser().start(job)).body.error).toMatchObject({ details: { right: 'delete' } });
  expect(await olga.settled(job)).toMatchObject({ state: 'planned' });
});

test('a viewer with the name of a removed user does not own their request', async () => {
  await plant(scene.client, { '/guarded/one': 'x' });
  const user = await localUser();
  const change = { op: 'set', path: '/guarded/one', data: null, version: 0 } as const;
  const job = await user.run(await user.plan({ kind: 'change', change }), { without: 'ask' });
  expect(job).toMatchObject({ state: 'waiting', isOwn: true });
  accounts().users.remove('ann');
  const viewer = await localUser([]);
  expect((await viewer.settled(job)).isOwn).toBe(false);
  const { headers } = viewer;
  expect((await callRoute(jobRoute.DELETE, 'DELETE', 'a', { params: { id: job.id }, headers })).status).toBe(
    403,
  );
});

test.each([
  ['user', localUser, replaceUser],
  ['token', token, replaceToken],
])(
  'a request of release 1.0.0 names only its %s, so it is not approved for a younger one',
  async (_, login, replace) => {
    await plant(scene.client, { '/guarded/one': 'x', '/guarded/two': 'x' });
    const user = await login();
    const ask = async (path: string) =>
      user.run(await user.plan({ kind: 'deleteTree', paths: [path] }), { without: 'ask' });
    const first = await ask('/guarded/one');
    const second = await ask('/guarded/two');
    journalDatabase().exec(
      `UPDATE jobs SET actor = json_remove(actor, '$.person.userAdded', '$.person.tokenId')`,
    );
    await olga.decide(first);
    expect((await olga.settled(first)).state).toBe('done');
    await replace();
    expect((await olga.decide(second)).body.error).toMatchObject({ code: 'REQUESTER_FORBIDDEN' });
  },
);
