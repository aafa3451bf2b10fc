import { expect, test } from 'vitest';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions, type Acl } from '@/lib/protocol/data';
import type { CreateMode } from '@/lib/protocol/proto';
import { cluster } from '../../../../support/console-host';
import { exported, plan, run, type JobBody } from '../../../../support/import-jobs';
import { serviceScene } from '../../../../support/service-scene';

/** Znodes that an import must not change. */
const scene = serviceScene('import', (port) => [cluster('c', [port])]);

const closed: readonly Acl[] = [{ perms: 31, scheme: 'digest', id: 'alice:zCF1zTmRqJrTnjnoHKyrTWIPGbI=' }];
const local = (perms: number): Acl[] => [{ scheme: 'ip', id: '127.0.0.1', perms }];
const make = (path: string, data = 'x', acl = openAcl, mode: CreateMode = 'persistent') =>
  scene.client.create(path, Buffer.from(data), acl, mode);
const valueOf = async (path: string) => (await scene.client.getData(path)).value.data?.toString();
const aclAt = async (path: string) => (await scene.client.getACL(path)).value.acl;

const importing = (path: string, file: Buffer, options: Partial<Extract<JobBody, { kind: 'import' }>> = {}) =>
  plan({ kind: 'import', path, file: file.toString('base64'), overwrite: true, ...options });

test('does not create the file’s ephemerals or overwrite those of live sessions', async () => {
  await make('/kafka');
  await make('/kafka/controller', 'now', openAcl, 'ephemeral');
  const file = await exported('/kafka', 'jsonl');
  expect(file.toString()).toContain('"ephemeral":true');
  const elsewhere = await importing('/copy', file);
  expect(elsewhere).toMatchObject({ items: 1, left: [{ path: '/copy/controller', why: 'ephemeral' }] });
  const line = Buffer.from('/=controller=old\n');
  expect(await importing('/kafka', line)).toMatchObject({
    items: 0,
    left: [{ path: '/kafka/controller', why: 'ephemeral' }],
  });
});

test('pruning keeps znodes that the export or the console could not read', async () => {
  for (const path of ['/prod', '/prod/app', '/prod/app/open', '/prod/new', '/prod/new/open'])
    await make(path);
  await make('/prod/app/secret', 'x', closed);
  const file = await exported('/prod/app', 'jsonl');
  expect(file.toString()).toContain('"unreadablePaths":["/secret"]');
  await make('/prod/app/later');
  const planned = await importing('/prod/app', file, { prune: true });
  expect(planned.sample).toEqual([{ op: 'delete', path: '/prod/app/later' }]);
  expect(planned.left).toEqual([{ path: '/prod/app/secret', why: 'unread' }]);
  // A file that does not list its unreadable paths deletes nothing.
  const older = Buffer.from(file.toString().replace(/,"unreadablePaths":\[[^\]]*\]/, ''));
  expect(await importing('/prod/app', older, { prune: true })).toMatchObject({ items: 0 });
  await make('/prod/new/secret', 'x', closed);
  const other = await importing('/prod/new', Buffer.from('/=open=x\n'), { prune: true });
  expect(other).toMatchObject({ items: 0, left: [{ path: '/prod/new/secret', why: 'unreadable' }] });
});

test('keeps values that a zkui file sets after a delete, and never writes masked values', async () => {
  await make('/rep');
  await make('/rep/app');
  for (const name of ['feature', 'gone']) await make(`/rep/app/${name}`, 'on');
  await make('/rep/app/password', 'real');
  const file = '-/app\n/app=feature=on\n/app=password=SOPA/PIPA BLACKLISTED VALUE\n';
  const planned = await importing('/rep', Buffer.from(file));
  expect(planned.left).toEqual([{ path: '/rep/app/password', why: 'masked' }]);
  expect(await run(planned, 'rep')).toMatchObject({ state: 'done' });
  expect((await scene.client.getChildren('/rep/app')).value.children.sort()).toEqual(['feature', 'password']);
  expect(await valueOf('/rep/app/password')).toBe('real');
});

test('never writes an exported ACL that has hidden digests', async () => {
  await make('/mine', 'x', [{ perms: permissions.READ, scheme: 'world', id: 'anyone' }, ...closed]);
  const file = await exported('/mine', 'jsonl');
  expect((await importing('/theirs', file)).error?.code).toBe('ACL_UNDECIDED');
  expect(await importing('/theirs', file, { includeAcls: true })).toMatchObject({
    items: 0,
    left: [{ why: 'aclHidden' }],
  });
});

test('restores a znode whose backup has hidden digests only with the ACL that newAcl chooses', async () => {
  await make('/vault', 'x', local(permissions.ALL));
  await make('/vault/key', 'kept', [...local(permissions.READ), ...closed]);
  const file = await exported('/vault', 'backup');
  await scene.client.delete('/vault/key', -1);
  for (const newAcl of [undefined, 'source'] as const)
    expect(await importing('/vault', file, { newAcl })).toMatchObject({
      items: 0,
      left: [{ path: '/vault/key', why: 'aclHidden' }],
      aclQuestion: { why: 'unknown', listed: ['/vault/key'], isAnswered: false },
    });
  const named = local(permissions.READ | permissions.ADMIN);
  for (const [newAcl, acl] of [
    ['parent', local(permissions.ALL)],
    [aclView(named), named],
  ] as const) {
    expect(await run(await importing('/vault', file, { newAcl }), 'vault')).toMatchObject({
      state: 'done',
      left: [],
    });
    expect([await valueOf('/vault/key'), await aclAt('/vault/key')]).toEqual(['kept', acl]);
    await scene.client.delete('/vault/key', -1);
  }
});

test('a restore repairs an ACL that denies the console Read but grants Admin', async () => {
  await make('/locked', 'saved', local(permissions.ALL));
  const file = await exported('/locked', 'backup');
  await scene.client.setData('/locked', Buffer.from('later'), -1);
  await scene.client.setACL('/locked', local(permissions.ADMIN), -1);
  const planned = await importing('/locked', file);
  expect(planned).toMatchObject({
    ops: { acl: 1, set: 0 },
    left: [{ path: '/locked', why: 'valueUnreadable' }],
  });
  expect((await run(planned, 'locked')).state).toBe('done');
  expect([await valueOf('/locked'), await aclAt('/locked')]).toEqual(['later', local(permissions.ALL)]);
  await run(await importing('/locked', file), 'locked');
  expect(await valueOf('/locked')).toBe('saved');
});

test('an import from any ancestor goes to the file’s own path, unless it names a subtree', async () => {
  for (const path of ['/org', '/org/team', '/org/team/app', '/org/team/app/db', '/org/other'])
    await make(path);
  const file = await exported('/org/team/app', 'backup');
  await scene.client.delete('/org/team/app/db', -1);
  for (const ancestor of ['/', '/org', '/org/team'])
    expect(await importing(ancestor, file, { prune: true })).toMatchObject({
      path: '/org/team/app',
      sample: [{ op: 'create', path: '/org/team/app/db' }],
    });
  expect((await importing('/org', file, { subtree: '/' })).sample).toEqual([
    { op: 'create', path: '/org/db' },
  ]);
});

test('imports a key named zookeeper below a path, but never changes /zookeeper', async () => {
  await make('/settings');
  const file = Buffer.from('zookeeper=zk1:2181\n');
  await run(await importing('/settings', file), 'settings');
  expect(await valueOf('/settings/zookeeper')).toBe('zk1:2181');
  const own = [{ path: '/zookeeper', why: 'system' }];
  expect(await importing('/', file)).toMatchObject({ items: 0, left: own });
});
