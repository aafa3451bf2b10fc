import { describe, expect, onTestFinished, test } from 'vitest';
import * as identitiesRoute from '@/app/api/clusters/[cluster]/acl/identities/route';
import * as lockoutRoute from '@/app/api/clusters/[cluster]/acl/lockout/route';
import * as effects from '@/app/api/clusters/[cluster]/jobs/[id]/effects/route';
import * as items from '@/app/api/clusters/[cluster]/jobs/[id]/items/route';
import * as job from '@/app/api/clusters/[cluster]/jobs/[id]/route';
import * as jobs from '@/app/api/clusters/[cluster]/jobs/route';
import { changeBetween } from '@/components/acl/change-form';
import { aclChangeFacts } from '@/lib/api/acl-change';
import { allPermissions } from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';
import type { JobRequestOf } from '@/lib/api/jobs';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { formatSessionId } from '@/lib/protocol/session-id';
import { digestId } from '@/lib/services/core/acls/digest';
import { noteClients } from '@/lib/services/history/recorder/session-clients';
import { connectTo } from '../../../../support/connect';
import { callRoute, cluster } from '../../../../support/console-host';
import { plan, run } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

const scene = serviceScene('acl-change', (port) => [
  cluster('c', [port], { digest: 'console:secret' }),
  cluster('anonymous', [port]),
  cluster('jailed', [port], { chroot: '/jail' }),
]);

const entryOf =
  (scheme: string, id: string) =>
  (...names: PermissionName[]): AclEntry => ({
    scheme,
    id,
    permissions: names.length > 0 ? names : [...allPermissions],
  });
const world = entryOf('world', 'anyone');
const auth = entryOf('auth', '');
const app = entryOf('ip', '10.0.0.1');
const own = entryOf('digest', digestId('console', 'secret'));
const markOf = ({ id }: AclEntry): string => `${id.slice(-28, -25)}…`;
const alice = entryOf('digest', digestId('alice', '1'));
const newAlice = entryOf('digest', digestId('alice', '2'));

/** The ACLs are set last, because they may forbid creating children. */
async function plant(acls: Record<string, AclEntry[]>): Promise<void> {
  for (const path of Object.keys(acls)) await scene.client.create(path, null, aclOf([world()]), 'persistent');
  for (const [path, acl] of Object.entries(acls)) await scene.client.setACL(path, aclOf(acl), -1);
}
function connectAsConsole() {
  const client = connectTo(scene.server.port, {
    credentials: [{ scheme: 'digest', auth: Buffer.from('console:secret') }],
  });
  onTestFinished(() => client.close());
  return client;
}
async function aclsAt(...paths: string[]): Promise<AclEntry[][]> {
  const client = connectAsConsole();
  return Promise.all(paths.map(async (path) => aclView((await client.getACL(path)).value.acl)));
}
type Change = Omit<JobRequestOf<'aclChange'>, 'kind' | 'paths'>;
const change = (path: string, fields: Change, id = 'c') =>
  plan({ kind: 'aclChange', paths: [path], ...fields }, id);

test('a revocation covers duplicate entries, keeps all others, and skips what it cannot change', async () => {
  const twice = [app('READ', 'WRITE'), own(), app('WRITE', 'CREATE')];
  await plant({
    '/r': twice,
    '/r/same': twice,
    '/r/open': [world(), app('WRITE')],
    '/r/hidden': [world('READ'), alice(), app('WRITE')],
    '/r/closed': [alice()],
    '/r/admin': [own('ADMIN')],
    '/r/admin/child': [world(), app()],
  });
  const planned = await change('/r', { revoke: [app('WRITE')] });
  expect(planned).toMatchObject({ items: 3, unchanged: 1, lockout: [], lostCount: 0 });
  expect(Object.fromEntries(planned.left.map(({ path, why }) => [path, why]))).toEqual({
    '/r/hidden': 'aclHidden',
    '/r/closed': 'unreadable',
    '/r/admin': 'childrenUnreadable',
  });
  expect(planned.aclChange).toMatchObject({
    stillOpen: { count: 1, listed: ['/r/open'] },
    groups: [
      { count: 2, entries: [{ id: '10.0.0.1', after: ['READ', 'CREATE'] }, { id: 'console' }] },
      { count: 1, paths: ['/r/open'] },
    ],
  });
  expect(await run(planned)).toMatchObject({ state: 'done' });
  expect(await aclsAt('/r', '/r/open')).toEqual([[app('READ', 'CREATE'), own()], [world()]]);
  await run(await plan({ kind: 'restore', job: planned.id }));
  expect(await aclsAt('/r')).toEqual([twice]);
});

test('a rotation copies the permissions of the old identity, and the plan shows no whole hash', async () => {
  await plant({ '/p': [own(), alice('READ'), alice('WRITE')], '/p/other': [own()] });
  const { scheme, id } = alice();
  const planned = await change('/p', { grant: [newAlice()], sameAs: { scheme, id } });
  expect(planned.aclChange?.groups[0]?.entries).toEqual(
    expect.arrayContaining([
      {
        scheme,
        id: 'alice',
        password: 2,
        hashMark: markOf(newAlice()),
        before: [],
        after: ['READ', 'WRITE'],
      },
      {
        scheme,
        id: 'alice',
        password: 1,
        hashMark: markOf(alice()),
        before: ['READ', 'WRITE'],
        after: ['READ', 'WRITE'],
      },
    ]),
  );
  for (const one of [own(), alice(), newAlice()])
    expect(JSON.stringify(planned)).not.toContain(one.id.slice(-28));
  await run(planned);
  await run(await change('/p', { revoke: [alice()] }));
  expect(await aclsAt('/p', '/p/other')).toEqual([[own(), newAlice('READ', 'WRITE')], [own()]]);
});

test('plans label a password by the start of its hash, also if it is the only one there', async () => {
  await plant({ '/two': [own(), alice(), newAlice()], '/one': [own(), alice()] });
  for (const [path, entry] of [
    ['/two', alice()],
    ['/two', newAlice()],
    ['/one', alice()],
  ] as const) {
    const { entries } = (await change(path, { revoke: [entry] })).aclChange!.groups[0]!;
    expect(entries[0]).toMatchObject({ id: 'alice', hashMark: markOf(entry), after: [] });
    expect(entries.find(({ id }) => id === 'console')).not.toHaveProperty('hashMark');
  }
});

test('an undo needs the same znode with the ACL that the job left, and no change after its plan', async () => {
  const paths = ['/u', '/u/other', '/u/recreated', '/u/late'];
  await plant(Object.fromEntries(paths.map((path) => [path, [world(), alice()]])));
  const first = await run(await change('/u', { grant: [newAlice(), auth('READ')] }));
  const second = await run(await change('/u', { revoke: [alice()] }));
  await run(await plan({ kind: 'restore', job: second.id }));
  const [left = []] = await aclsAt('/u');
  await scene.client.setACL('/u/other', aclOf([...left, app()]), -1);
  await scene.client.delete('/u/recreated', -1);
  await plant({ '/u/recreated': left });
  const undo = await plan({ kind: 'restore', job: first.id });
  expect(Object.fromEntries(undo.left.map(({ path, why }) => [path, why]))).toEqual({
    '/u/other': 'changed',
    '/u/recreated': 'changed',
  });
  await scene.client.setACL('/u/late', aclOf(left), -1);
  expect((await run(undo)).faults).toMatchObject([{ path: '/u/late', code: 'CHANGED' }]);
  expect(await aclsAt(...paths)).toEqual([[world(), alice()], [...left, app()], left, left]);
});

test('an undo skips an ACL that was written since, if its hashes are hidden', async () => {
  await plant({ '/h': [world(), alice()] });
  const first = await run(await change('/h', { grant: [app()] }));
  await scene.client.setACL('/h', aclOf([world('READ'), newAlice(), app()]), -1);
  expect(await plan({ kind: 'restore', job: first.id })).toMatchObject({
    items: 0,
    left: [{ why: 'changed' }],
  });
});

test('a revocation names the entries through which everyone keeps or can regain the permission', async () => {
  await plant({
    '/o': [own(), world('READ', 'WRITE')],
    '/o/admin': [own(), world()],
    '/o/range': [own(), world('WRITE'), entryOf('ip', '0.0.0.0/0')('WRITE')],
  });
  const { stillOpen } = (await change('/o', { revoke: [world('WRITE')] })).aclChange!;
  expect({ ...stillOpen, listed: stillOpen.listed.toSorted() }).toEqual({
    count: 2,
    listed: ['/o/admin', '/o/range'],
    holders: ['ip:0.0.0.0/0'],
    admins: ['world:anyone'],
  });
});

test('a plan counts the znodes where no identity keeps ADMIN or WRITE', async () => {
  await plant({ '/n': [world()], '/n/admin': [world(), own('ADMIN')], '/n/kept': [world(), app()] });
  const revoke = [world('WRITE', 'CREATE', 'DELETE', 'ADMIN')];
  expect((await change('/n', { revoke })).aclChange?.unheld).toEqual({
    count: 2,
    admin: 1,
    write: 2,
    listed: [
      { path: '/n', permissions: ['ADMIN', 'WRITE'] },
      { path: '/n/admin', permissions: ['WRITE'] },
    ],
  });
  expect((await change('/n', { revoke, grant: [app()] })).aclChange?.unheld?.count).toBe(0);
});

test('a grant to a scheme that needs a provider is planned with a warning', async () => {
  await plant({ '/f': [world()] });
  const planned = await change('/f', { grant: [entryOf('foo', 'x')(), app(), alice()] });
  expect(planned).toMatchObject({ items: 1, aclChange: { unknownSchemes: ['foo'] } });
});

test('the stored facts of an older plan are still valid', () => {
  const entries = [{ scheme: 'digest', id: 'alice', password: 1, before: ['READ'], after: [] }];
  const groups = [{ count: 1, paths: ['/a'], entries, moreEntries: 0 }];
  const stillOpen = { count: 1, listed: ['/a'] };
  const stored = { paths: ['/a'], groups, ungrouped: 0, stillOpen, ephemerals: 0, owners: [] };
  expect(aclChangeFacts.parse(stored)).toEqual(stored);
});

test('a lockout needs consent, and its writes run last, children first', async () => {
  const open = [world(), alice()];
  await plant({
    '/l': open,
    '/l/a': open,
    '/l/a/b': open,
    '/l/empty': [world()],
    '/l/kept': [world(), own()],
  });
  const planned = await change('/l', { revoke: [world()] });
  expect(planned).toMatchObject({
    lockout: ['ADMIN', 'READ'],
    left: [{ path: '/l/empty', why: 'aclEmpty' }],
    lostCount: 3,
  });
  const params = { id: planned.id };
  const listed = (await callRoute(items.GET, 'GET', 'c', { params, query: { op: 'acl' } })).body.items;
  expect(listed).toMatchObject(['/l/kept', '/l/a/b', '/l/a', '/l'].map((path) => ({ path })));
  expect((await callRoute(job.POST, 'POST', 'c', { params, body: {} })).body.error!.code).toBe('LOCKOUT');
  expect(await run(planned, undefined, true)).toMatchObject({ state: 'done', done: 4 });
});

test('`auth` means the console’s identities', async () => {
  await plant({ '/a': [world()], '/a/partly': [world(), own('READ')] });
  const planned = await change('/a', { grant: [auth()], revoke: [world()] });
  expect(planned).toMatchObject({ items: 2, lockout: [] });
  await run(planned);
  expect(await aclsAt('/a', '/a/partly')).toEqual([[own()], [own()]]);
  expect(await change('/a', { grant: [auth()] })).toMatchObject({ items: 0, unchanged: 2 });
  await run(await change('/a', { revoke: [auth('WRITE')] }));
  expect(await aclsAt('/a')).toEqual([[own('READ', 'CREATE', 'DELETE', 'ADMIN')]]);
  await expect(change('/a', { grant: [auth()] }, 'anonymous')).rejects.toThrow('it has no credentials');
});

test('an ACL that changed after the plan is kept, and an ephemeral that ended is no failure', async () => {
  await plant({ '/v': [world()], '/v/changed': [world()] });
  for (const path of ['/v/ends', '/v/stays'])
    await scene.client.create(path, null, aclOf([world()]), 'ephemeral');
  const planned = await change('/v', { grant: [app('READ')] });
  expect(planned.aclChange?.ephemerals).toBe(2);
  await scene.client.delete('/v/ends', -1);
  await scene.client.setACL('/v/changed', aclOf([own()]), -1);
  expect((await run(planned)).faults).toMatchObject([{ path: '/v/changed', code: 'CHANGED' }]);
  expect(await aclsAt('/v/changed', '/v/stays')).toEqual([[own()], [world(), app('READ')]]);
});

test('the plan names the clients of the subtree, also in a chroot, with their identities if known', async () => {
  await plant({ '/jail': [world()], '/jail/zookeeper': [world()], '/jailed': [world()] });
  const watcher = connectTo(scene.server.port);
  const outsider = connectTo(scene.server.port);
  for (const client of [watcher, outsider]) onTestFinished(() => client.close());
  await scene.client.create('/jail/lock', null, aclOf([world()]), 'ephemeral');
  await watcher.getData('/jail', true);
  await outsider.getData('/jailed', true);
  const [owner, watching] = [scene.client, watcher].map(({ status }) => formatSessionId(status.sessionId!));
  noteClients('jailed', [{ session: watching!, address: null, user: 'alice' }]);
  const planned = await change('/', { grant: [app('READ')] }, 'jailed');
  expect(planned).toMatchObject({ items: 3, left: [] });
  const { body } = await callRoute(effects.POST, 'POST', 'jailed', { params: { id: planned.id } });
  expect(body.clients).toMatchObject({
    total: 2,
    unidentified: 1,
    listed: [
      { session: owner, user: null, ephemerals: 1, address: expect.stringContaining('127.0.0.1') },
      { session: watching, user: 'alice', watches: 1 },
    ],
  });
});

test('a subtree below a closed root is changed, and the root is listed as not readable', async () => {
  await plant({ '/below': [world()] });
  const owner = connectAsConsole();
  await owner.setACL('/', aclOf([own()]), -1);
  onTestFinished(async () => void (await owner.setACL('/', aclOf([world()]), -1)));
  const grant = [app('READ')];
  expect(await change('/', { grant }, 'anonymous')).toMatchObject({
    items: 0,
    left: [{ path: '/', why: 'unreadable' }],
  });
  expect(await run(await change('/below', { grant }, 'anonymous'))).toMatchObject({ state: 'done', done: 1 });
});

test('ZooKeeper’s own znodes are left out', async () => {
  expect((await change('/', { grant: [app()] })).left).toContainEqual({ path: '/zookeeper', why: 'system' });
  await expect(change('/zookeeper/config', { grant: [app()] })).rejects.toThrow('do not change its ACL');
});

test.each<[object, string]>([
  [{}, 'at least one entry in "grant" or "revoke"'],
  [{ grant: [{ ...app(), permissions: [] }] }, '"grant" names no permission for ip:10.0.0.1'],
  [{ grant: [app('READ')], revoke: [app()] }, 'READ is both granted to and revoked from ip:10.0.0.1'],
  [{ grant: [entryOf('digest', 'alice:x')()] }, 'the mask of a digest'],
  [{ revoke: [entryOf('digest', 'alice:x')()] }, 'the mask of a digest'],
  [{ grant: [entryOf('digest', 'alice:password')()] }, 'invalid id for digest:alice. It must be user:hash'],
  [{ grant: [entryOf('world', 'all')()] }, 'It must be "anyone"'],
  [{ revoke: [app()], sameAs: { scheme: 'sasl', id: 'a' } }, '"sameAs" needs'],
  [{ grant: [app()], sameas: { scheme: 'sasl', id: 'a' } }, 'sameas'],
])('%j is refused', async (fields, message) => {
  const body = { kind: 'aclChange', paths: ['/'], ...fields } as const;
  const reply = await callRoute(jobs.POST, 'POST', 'c', { body });
  expect([400, 422]).toContain(reply.status);
  expect(reply.body.error!.message).toContain(message);
});

describe('the editor', () => {
  test('is warned of a lockout, and gets identities whose hashes the console may read', async () => {
    await plant({
      '/s': [world()],
      '/s/a': [own(), newAlice()],
      '/s/b': [world('READ'), entryOf('digest', 'bob:h')()],
    });
    const lockoutOf = async (acl: AclEntry[]) =>
      (await callRoute(lockoutRoute.POST, 'POST', 'c', { body: { path: '/s', acl } })).body.lockout;
    expect([await lockoutOf([world('READ')]), await lockoutOf([own()])]).toEqual([['ADMIN'], []]);
    const { body } = await callRoute(identitiesRoute.GET, 'GET', 'c', { query: { path: '/s' } });
    expect(body.identities).toContainEqual({ scheme: 'digest', id: newAlice().id });
    expect(JSON.stringify(body)).not.toContain('bob');
  });

  test('turns an edit into grants and revocations', () => {
    expect(
      changeBetween([world('READ', 'ADMIN'), app('READ'), own()], [world('READ', 'WRITE'), own()]),
    ).toEqual({
      grant: [world('WRITE')],
      revoke: [world('ADMIN'), app()],
    });
  });
});
