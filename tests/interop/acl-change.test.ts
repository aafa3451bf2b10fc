import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import * as scans from '@/app/api/clusters/[cluster]/acl-scans/route';
import * as effects from '@/app/api/clusters/[cluster]/jobs/[id]/effects/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import type { AclGroupEntry } from '@/lib/api/acl-change';
import { allPermissions } from '@/lib/api/acl-rules';
import type { PermissionName } from '@/lib/api/common';
import type { JobItemRow, JobRequestOf, JobView } from '@/lib/api/jobs';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { isDescendant } from '@/lib/protocol/path';
import { formatSessionId } from '@/lib/protocol/session-id';
import { findCluster } from '@/lib/services/core/clusters/find';
import { setRecorder } from '@/lib/services/history/recorder/control';
import { Random } from '../sim/random';
import { AclWorld, aclWorldFlags, digestOf, isAllowed, logins } from '../support/acl-world';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { MixedEnsemble } from '../support/ensemble-members';
import { holdTransaction } from '../support/held-work';
import { plan, run } from '../support/import-jobs';
import { startMember, type Member } from '../support/member';
import { plant } from '../support/plant';
import { until } from '../support/wait';

/** After a grant, a revocation or a rotation, and after its undo, real operations show what the plan claimed. */

/** `ACL_SEEDS=100` runs more seeds. */
const seeds = Array.from({ length: Number(process.env.ACL_SEEDS ?? 2) }, (_, index) => index + 1);
const anonymous = '';
const newAlice = 'alice:new';
const users = [anonymous, logins.console, logins.alice, logins.bob, newAlice];

/** For one login, or for everyone. With `like`, it is a rotation. */
interface Change {
  readonly login: string;
  readonly step: 'grant' | 'revoke';
  readonly permissions: PermissionName[];
  readonly like?: string;
}

/** A znode's ACL as the superuser reads it, and the operations that succeed for each user. */
interface ZnodeState {
  readonly acl: readonly Acl[];
  readonly can: Readonly<Record<string, readonly PermissionName[]>>;
}

const identityOf = (login: string) =>
  login === anonymous ? { scheme: 'world', id: 'anyone' } : { scheme: 'digest', id: digestOf(login) };

function changesOf(random: Random): Change[] {
  const some = (): PermissionName[] => random.shuffled(allPermissions).slice(0, random.int(1, 5));
  return [
    { step: 'grant', login: random.pick([anonymous, logins.bob, logins.console]), permissions: some() },
    { step: 'revoke', login: random.pick([anonymous, logins.alice]), permissions: some() },
    { step: 'revoke', login: logins.console, permissions: random.pick([[...allPermissions], some()]) },
    { step: 'grant', login: newAlice, like: logins.alice, permissions: [...allPermissions] },
  ];
}

function requestOf(root: string, { step, login, permissions, like }: Change): JobRequestOf<'aclChange'> {
  const entries = [{ ...identityOf(login), permissions }];
  return { kind: 'aclChange', paths: [root], [step]: entries, ...(like && { sameAs: identityOf(like) }) };
}

async function stateOf(world: AclWorld): Promise<Record<string, ZnodeState>> {
  const read = async (path: string) => {
    const can: Record<string, PermissionName[]> = {};
    for (const user of users) can[user] = await world.permissionsOf(user, path);
    return [path, { acl: (await world.as(logins.superuser).getACL(path)).value.acl, can }] as const;
  };
  return Object.fromEntries(await Promise.all(world.paths.map(read)));
}

/** Returns what a group of the plan says that a user can do. */
function claimOf(
  entries: readonly AclGroupEntry[],
  user: string,
  side: 'before' | 'after',
): PermissionName[] {
  const applies = ({ scheme, id, password = 1 }: AclGroupEntry): boolean =>
    scheme === 'digest'
      ? user.startsWith(`${id}:`) && password === (user === newAlice ? 2 : 1)
      : scheme === 'world' || id.endsWith('/0');
  return allPermissions.filter((name) =>
    entries.some((entry) => applies(entry) && entry[side].includes(name)),
  );
}

function expectApplied(change: Change, before: ZnodeState, after: ZnodeState, isStillOpen: boolean): void {
  const { step, login, permissions, like } = change;
  const isOther = ({ id }: Acl): boolean => id !== identityOf(login).id;
  expect(after.acl.filter(isOther)).toEqual(before.acl.filter(isOther));
  const had = before.can[login]!;
  const has = after.can[login]!;
  const isNamed = (name: PermissionName): boolean => permissions.includes(name);
  if (like !== undefined) expect(has).toEqual(before.can[like]);
  else if (step === 'grant')
    expect(has).toEqual(allPermissions.filter((name) => had.includes(name) || isNamed(name)));
  else {
    expect(has.filter((name) => !isNamed(name))).toEqual(had.filter((name) => !isNamed(name)));
    expect(has.filter(isNamed)).toEqual(after.can[anonymous]!.filter(isNamed));
    expect(isStillOpen).toBe(has.some(isNamed) || after.can[anonymous]!.includes('ADMIN'));
  }
}

/** Newer members hide even the Stat of a root that the console may not read, and the summary is then refused. */
async function expectSummary(world: AclWorld): Promise<void> {
  const client = world.as(logins.console);
  const path = world.root;
  if (await isAllowed(client.exists(path))) return void (await world.expectSummary('c'));
  expect((await callRoute(scans.POST, 'POST', 'c', { body: { path } })).body.error!.code).toBe('NO_AUTH');
}

async function expectChangeAndUndo(world: AclWorld, change: Change): Promise<number> {
  const id = 'c';
  const login = logins.console;
  const before = await stateOf(world);
  const planned = await plan(requestOf(world.root, change), id);
  const { left, lost, refused, lockout, aclChange } = planned;
  const ended = await run(planned, undefined, true);
  const after = await stateOf(world);
  const params = { id: planned.id };
  const rows: JobItemRow[] = (await callRoute(items.GET, 'GET', id, { params })).body.items;
  const done = rows.filter(({ state }) => state === 'done').map(({ path }) => path);
  expect(ended.faults.map(({ path }) => path)).toEqual(refused);
  const isLeftOut = (path: string): boolean =>
    refused.includes(path) ||
    left.some((one) =>
      one.path === path
        ? one.why !== 'childrenUnreadable'
        : isDescendant(path, one.path) && ['unreadable', 'childrenUnreadable'].includes(one.why),
    );
  for (const path of world.paths) {
    if (!done.includes(path)) expect(after[path], path).toEqual(before[path]);
    if (!isLeftOut(path))
      expectApplied(change, before[path]!, after[path]!, aclChange!.stillOpen.listed.includes(path));
  }
  expect(aclChange!.groups.reduce((sum, { count }) => sum + count, aclChange!.ungrouped)).toBe(rows.length);
  for (const { paths, entries } of aclChange!.groups)
    for (const path of paths.filter((one) => done.includes(one)))
      for (const user of users)
        expect(
          [claimOf(entries, user, 'before'), claimOf(entries, user, 'after')],
          `${user} at ${path}`,
        ).toEqual([before[path]!.can[user], after[path]!.can[user]]);
  const losing = (name: PermissionName): string[] =>
    done.filter(
      (path) => before[path]!.can[login]?.includes(name) && !after[path]!.can[login]!.includes(name),
    );
  expect(lockout).toEqual((['ADMIN', 'READ'] as const).filter((name) => losing(name).length > 0));
  expect(lost.map(({ path }) => path).toSorted()).toEqual(losing('ADMIN').toSorted());
  await expectSummary(world);

  if (done.length > 0) await run(await plan({ kind: 'restore', job: planned.id }, id));
  const kept = Object.fromEntries(losing('ADMIN').map((path) => [path, after[path]]));
  expect(await stateOf(world)).toEqual({ ...before, ...kept });
  await expectSummary(world);
  for (const path of Object.keys(kept)) await world.as(logins.superuser).setACL(path, before[path]!.acl, -1);
  return done.length;
}

describe.each(['apache', 'apache 3.4', 'apache 3.9'] as const)('on %s', (kind) => {
  let member: Member;
  let host: ServicesHost;
  beforeAll(async () => {
    member = await startMember(kind, { config: { forceSync: 'no' }, flags: aclWorldFlags });
    host = startServices([cluster('c', [member.port], { digest: logins.console })]);
  });
  afterAll(async () => {
    await host?.stop();
    await member?.stop();
  });

  test.each(seeds)(
    'changes and their undos agree with real operations as each identity (seed %i)',
    async (seed) => {
      const world = await AclWorld.plant(member.port, `/seed-${seed}`, seed, kind !== 'apache 3.4');
      onTestFinished(() => world.close());
      let changed = 0;
      for (const change of changesOf(new Random(seed))) changed += await expectChangeAndUndo(world, change);
      expect(changed).toBeGreaterThan(0);
    },
  );

  test('a rotation and the revocation after it are undone in reverse order', async () => {
    const client = connectTo(member.port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from(logins.console) }],
    });
    onTestFinished(() => client.close());
    const acl = [logins.console, logins.alice].map((login) => ({ ...identityOf(login), perms: 31 }));
    await client.create('/rotated', null, acl, 'persistent');
    const permissions = [...allPermissions];
    const changes: Change[] = [
      { step: 'grant', login: newAlice, like: logins.alice, permissions },
      { step: 'revoke', login: logins.alice, permissions },
    ];
    const ids: string[] = [];
    for (const change of changes) ids.unshift((await run(await plan(requestOf('/rotated', change)))).id);
    for (const id of ids) await run(await plan({ kind: 'restore', job: id }));
    expect((await client.getACL('/rotated')).value).toMatchObject({ acl, stat: { aversion: 4 } });
  });

  test('a job that locks the console out is stopped, and resumes to its end', async () => {
    const client = connectTo(member.port, {
      credentials: [{ scheme: 'digest', auth: Buffer.from(logins.alice) }],
    });
    onTestFinished(() => client.close());
    const paths = Array.from({ length: 400 }, (_, index) => `/stopped/n${index}`);
    await plant(client, Object.fromEntries(paths.map((path) => [path, null])));
    const permissions = [...allPermissions];
    const [grant, revoke] = [logins.alice, anonymous].map((login) => [{ ...identityOf(login), permissions }]);
    const planned = await plan({ kind: 'aclChange', paths: ['/stopped'], grant, revoke });
    const params = { id: planned.id };
    const release = await holdTransaction('c', 0, () =>
      callRoute(job.POST, 'POST', 'c', { params, body: { allowLockout: true } }),
    );
    await callRoute(job.DELETE, 'DELETE', 'c', { params });
    release();
    const stopped = await until('the job has stopped', async () => {
      const view: JobView = (await callRoute(job.GET, 'GET', 'c', { params })).body;
      return view.state === 'running' ? undefined : view;
    });
    expect(stopped).toMatchObject({ state: 'cancelled', resumable: true });
    expect((await client.getACL('/stopped')).value.acl).toEqual(openAcl);
    expect(await run(planned, undefined, true)).toMatchObject({ state: 'done', done: 401 });
    expect((await client.getACL('/stopped')).value.acl).toEqual([{ ...identityOf(logins.alice), perms: 31 }]);
  });
});

test('a plan from the recorder’s copy equals that from the members, and names recent writers', async () => {
  const ensemble = await MixedEnsemble.start({
    kinds: ['apache'],
    isSteady: true,
    config: { forceSync: 'no', standaloneEnabled: false },
    properties: aclWorldFlags,
  });
  const { port } = ensemble.members[0]!;
  const host = startServices([cluster('c', [port], { digest: logins.console })]);
  const world = await AclWorld.plant(port, '/copied', 101);
  onTestFinished(async () => {
    world.close();
    await host.stop();
    await ensemble.stop();
  });
  const request = requestOf(world.root, { step: 'grant', login: newAlice, permissions: ['READ'] });
  const outlineOf = ({ items: count, unchanged, left, refused }: JobView) => ({
    count,
    unchanged,
    left: left.map(({ path, why }) => `${why} ${path}`).toSorted(),
    refused: refused.toSorted(),
  });
  const direct = await plan(request);
  await setRecorder(findCluster('c'), { on: true });
  const copied = await until('the copy is up to date', async () => {
    const view = await plan(request);
    return view.source === 'recorder' ? view : undefined;
  });
  expect(direct.left.map(({ why }) => why)).toContain('aclHidden');
  expect(outlineOf(copied)).toEqual(outlineOf(direct));
  const writer = world.as(logins.superuser);
  await writer.setData(world.root, null, -1);
  const session = formatSessionId(writer.status.sessionId!);
  const clients = await until('the write is recorded', async () => {
    const { body } = await callRoute(effects.POST, 'POST', 'c', { params: { id: copied.id } });
    return body.clients!.hasHistory ? body.clients : undefined;
  });
  expect(clients).toMatchObject({ unidentified: 1, listed: [{ session, user: null, writes: 1 }] });
});
