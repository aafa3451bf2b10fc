import { describe, expect, test } from 'vitest';
import type { ChangeResponse, ChangesResponse } from '@/lib/api/changes';
import type { LockListResponse, LocksResponse } from '@/lib/api/locks';
import type { QuotaResponse } from '@/lib/api/quotas';
import type { CreateNodeResponse } from '@/lib/api/znodes';
import { aclView } from '@/lib/protocol/acl';
import { openAcl, permissions } from '@/lib/protocol/data';
import { nodeName } from '@/lib/protocol/path';
import { limitsPath } from '@/lib/protocol/quota';
import { accounts } from '@/lib/services/core/access/accounts';
import { startInProcess } from '../../../../support/in-process';
import { asUser } from '../../../../support/people';
import {
  aclNumber,
  ann,
  base64,
  checkAgainstModel,
  codeOf,
  plan,
  put,
  read,
  recreationScene,
  run,
  settled,
  undo,
} from '../../../../support/recreated-znodes';
import { removeDir, tempDir } from '../../../../support/temp';
import { sendTo, typeInto } from '../../../../support/terminal';

const scene = recreationScene(async () => {
  const dir = await tempDir('recreated');
  const server = await startInProcess(dir);
  return { port: server.port, stop: () => server.close().then(() => removeDir(dir)) };
});

const bob = sendTo('c', asUser('bob'));
const eve = sendTo('c', asUser('eve'));
const raced = 'RECREATED_DURING_WRITE';
const untouched = { value: 'theirs', acl: openAcl };
const world = (perms: number) => [{ scheme: 'world', id: 'anyone', perms }];
const fields = {
  set: { data: base64('mine'), version: 0 },
  acl: { acl: aclView(aclNumber(1)), aversion: 0 },
};
const recreatedConflict = {
  code: 'VERSION_CONFLICT',
  message: expect.stringContaining('deleted and created again'),
};

const jobOf = (op: 'set' | 'acl' | 'delete', path: string, czxid?: string) =>
  op === 'delete'
    ? { kind: 'deleteTree', paths: [path], czxid }
    : { kind: 'change', change: { op, path, czxid, ...fields[op] } };

async function expectRaceRecorded(): Promise<void> {
  const { id } = (await ann<ChangesResponse>('changes')).changes[0]!;
  expect(await ann<ChangeResponse>(`changes/${id}`)).toMatchObject({
    change: { outcome: 'done', code: raced },
    before: null,
  });
  expect(accounts().audit.between(0, 1e9, {})).toContainEqual(
    expect.objectContaining({
      result: 'done',
      details: expect.objectContaining({ change: id, code: raced }),
    }),
  );
  expect(await codeOf(undo(id))).toBe('CANNOT_UNDO');
}

test('a read never returns an older ACL with a newer Stat', async () => {
  await scene.recreate('/torn', 'old');
  const change = () => scene.client().setACL('/torn', aclNumber(1), -1);
  expect(await scene.holding('getData', '/torn', () => read('/torn'), change)).toMatchObject({
    stat: { aversion: 1 },
    acl: aclView(aclNumber(1)),
  });
});

describe.each([
  ['set', 'data', 'setData', { ...untouched, value: 'mine' }],
  ['acl', 'acl', 'setACL', { ...untouched, acl: aclNumber(1) }],
] as const)('a single %s', (op, resource, wireOp, overwritten) => {
  const path = `/${op}`;
  const write = (czxid?: string) => put(resource, { path, czxid, ...fields[op] });
  const interfere = () => scene.recreate(path, 'theirs');

  test('checks the czxid after a sync, and returns the new znode in the conflict', async () => {
    const czxid = await scene.recreate(path, 'old');
    await expect(scene.holding('sync', path, () => write(czxid), interfere)).rejects.toMatchObject({
      ...recreatedConflict,
      details: { data: base64('theirs'), acl: aclView(openAcl), stat: { version: 0 } },
    });
    expect(await scene.stateOf(path)).toEqual(untouched);
  });

  test('compares all 64 bits, and ignores leading zeros', async () => {
    const digits = (await scene.recreate(path, 'old')).slice(2).padStart(15, '0');
    expect(await codeOf(write(`0x8${digits}`))).toBe('VERSION_CONFLICT');
    expect(await codeOf(write(digits))).toBe('BAD_REQUEST');
    expect(await codeOf(write(`0x0${digits}`))).toBe('OK');
  });

  test('reports a lost race', async () => {
    const czxid = await scene.recreate(path, 'old');
    expect(await codeOf(scene.holding(wireOp, path, () => write(czxid), interfere))).toBe(raced);
    await expectRaceRecorded();
    expect(await scene.stateOf(path)).toEqual(overwritten);
  });

  test('without a czxid succeeds in a lost race, but has no undo', async () => {
    await scene.recreate(path, 'old');
    expect(await scene.holding(wireOp, path, write, interfere)).toMatchObject({ change: null });
    await expectRaceRecorded();
  });

  test('is not undone on a recreated znode with the same version', async () => {
    const { change } = await write(await scene.recreate(path, 'old'));
    const replace = async () => {
      await interfere();
      await scene.client().setData(path, Buffer.from('theirs'), 0);
      await scene.client().setACL(path, openAcl, 0);
    };
    await expect(scene.holding('sync', path, () => undo(change), replace)).rejects.toMatchObject(
      recreatedConflict,
    );
    expect(await scene.stateOf(path)).toEqual(untouched);
  });

  test('reports a lost race in a job', async () => {
    const job = await plan(jobOf(op, path, await scene.recreate(path, 'old')));
    const ended = await scene.holding(op === 'set' ? 'multi' : wireOp, path, () => run(job, {}), interfere);
    expect(ended.faults).toMatchObject([{ path, code: raced }]);
    await expectRaceRecorded();
    expect(await plan({ kind: 'restore', job: job.id })).toMatchObject({
      items: 0,
      left: [{ why: 'notKept' }],
    });
    expect(await scene.stateOf(path)).toEqual(overwritten);
  });
});

describe.each(['set', 'acl', 'delete'] as const)('a planned %s', (op) => {
  const path = `/live/${op}`;

  test('is rejected for a recreated znode', async () => {
    const czxid = await scene.recreate(path, 'old');
    await scene.recreate(path, 'theirs');
    await expect(plan(jobOf(op, path, czxid))).rejects.toMatchObject({
      ...recreatedConflict,
      details: { data: base64('theirs') },
    });
  });

  test.each(['approval', 'emergency'])('skips a znode that was recreated before the %s', async (how) => {
    await scene.recreate(path, 'old');
    const job = await plan(jobOf(op, path));
    if (how === 'approval') await run(job, { confirm: op, without: 'ask' });
    await scene.recreate(path, 'theirs');
    if (how === 'emergency') await run(job, { confirm: op, without: how });
    else await bob(`jobs/${job.id}/approval`, { method: 'POST', body: { decision: 'approve', note: '' } });
    expect((await settled(job.id)).faults).toMatchObject([{ code: 'CHANGED' }]);
    expect(await scene.stateOf(path)).toEqual(untouched);
  });
});

test('rejects a single czxid for several paths', async () => {
  expect(await codeOf(plan({ kind: 'deleteTree', paths: ['/a', '/b'], czxid: '0x1' }))).toBe('BAD_REQUEST');
});

test('a znode that was recreated without READ is written only without a czxid', async () => {
  const path = '/closed';
  const czxid = await scene.recreate(path, 'old');
  const deletion = await plan(jobOf('delete', path, czxid));
  await scene.recreate(path, 'theirs', world(permissions.WRITE));
  expect((await run(deletion, { confirm: nodeName(path) })).faults).toMatchObject([{ code: 'CHANGED' }]);
  expect(await codeOf(put('data', { path, czxid, ...fields.set }))).toBe('NO_AUTH');
  expect(await put('data', { path, ...fields.set })).toMatchObject({ change: null });
  expect(await typeInto('c', `set -v 1 ${path} typed`, ['yes'], asUser('ann'))).toContain('(changed)');
});

test('an undo deletes an unreadable znode if its plan warned of that', async () => {
  const acl = aclView(world(permissions.WRITE));
  const job = await run(
    await plan({ kind: 'change', change: { op: 'create', path: '/blind', data: null, acl } }),
    {},
  );
  const restore = await plan({ kind: 'restore', job: job.id });
  expect(await run(restore, {})).toMatchObject({ state: 'done', done: 1, lost: [{ why: 'unreadable' }] });
});

test('the undo of a creation keeps a znode that another client writes just before the deletion', async () => {
  const path = '/adopted';
  const body = { path, data: null, acl: null, mode: 'persistent' };
  const { change } = await ann<CreateNodeResponse>('node', { method: 'POST', body });
  const write = () => scene.client().setData(path, Buffer.from('theirs'), 0);
  expect(await codeOf(scene.holding('delete', path, () => undo(change), write))).toBe('VERSION_CONFLICT');
  expect(await scene.stateOf(path)).toEqual(untouched);
});

test('ADMIN is enough to check the czxid', async () => {
  const path = '/admin';
  const acl = world(permissions.WRITE | permissions.ADMIN);
  const old = await scene.recreate(path, 'old', acl);
  const czxid = await scene.recreate(path, 'theirs', acl);
  await expect(put('data', { path, czxid: old, ...fields.set })).rejects.toMatchObject({
    details: { stat: { czxid }, dataOmitted: 'noAuth' },
  });
  expect(await put('data', { path, czxid, ...fields.set })).toMatchObject({ change: null });
});

test('a recreated quota counts as a different quota', async () => {
  const path = '/limited';
  const limits = { count: 5, bytes: null, countHard: null, bytesHard: null };
  const quota = () => ann<QuotaResponse>('quota', { query: { path } });
  const interfere = () => scene.recreate(limitsPath(path), 'count=9,bytes=-1');
  await scene.recreate(path, '');
  await undo((await put('quota', { ...(await quota()), limits })).change);
  expect(await quota()).toMatchObject({ czxid: null });
  await put('quota', { path, limits, version: null });
  const stale = await quota();
  await interfere();
  for (const wanted of [limits, null])
    await expect(put('quota', { ...stale, limits: wanted })).rejects.toMatchObject(recreatedConflict);
  const body = { ...(await quota()), limits };
  expect(await codeOf(scene.holding('setData', limitsPath(path), () => put('quota', body), interfere))).toBe(
    raced,
  );
  await expectRaceRecorded();
});

test.each(['set /typed mine', 'set -v 0 /typed mine', 'setAcl /typed world:anyone:ra'])(
  '%s fails if the znode is recreated during the confirmation',
  async (line) => {
    await scene.recreate('/typed', 'old');
    const answer = () => scene.recreate('/typed', 'theirs').then(() => 'yes');
    expect(await typeInto('c', line, [answer], asUser('ann'))).not.toContain('(changed)');
    expect(await scene.stateOf('/typed')).toEqual(untouched);
  },
);

test('releasing a lock does not delete a later holder with the same name', async () => {
  const path = '/election/ActiveStandbyElectorLock';
  await scene.recreate('/election', '');
  await scene.client().create(path, null, openAcl, 'ephemeral');
  const { czxid } = (await read(path)).stat;
  expect((await ann<LocksResponse>('locks', { query: { path: '/election' } })).queues).toMatchObject([
    { entries: [{ czxid }] },
  ]);
  await ann('sessions', { method: 'POST' });
  await scene.client().delete(path, 0);
  const body = { path, data: null, acl: null, mode: 'ephemeral' };
  const { stat } = await ann<CreateNodeResponse>('node', { method: 'POST', body });
  await expect(plan(jobOf('delete', path, czxid))).rejects.toMatchObject(recreatedConflict);
  expect((await ann<LockListResponse>('lock-list')).locks).toMatchObject([
    { holder: { czxid: stat!.czxid, session: stat!.ephemeralOwner } },
  ]);
});

test('reads report whether a path is masked, and a conflict keeps the value masked', async () => {
  const path = '/secret/key';
  expect(await ann('missing-parents', { query: { path } })).toMatchObject({ masked: true });
  expect(await ann('missing-parents', { query: { path: '/plain' } })).toMatchObject({ masked: false });
  const czxid = await scene.recreate(path, '');
  expect([await read(path), await read('/live')]).toMatchObject([{ masked: true }, { masked: false }]);
  await scene.recreate(path, 'theirs');
  expect(await read(path, { reveal: 1 })).toMatchObject({ masked: true, data: base64('theirs') });
  await expect(put('data', { path, czxid, ...fields.set })).rejects.toMatchObject({
    details: { data: null, dataOmitted: 'masked' },
  });
});

test.each([
  ['/secret/undone', 10],
  ['/large', 500_000],
])('the change of %s (%i bytes) can be undone', async (path, bytes) => {
  const czxid = await scene.recreate(path, 'x'.repeat(bytes));
  await undo((await put('data', { path, czxid, ...fields.set })).change);
  expect((await scene.stateOf(path)).value).toBe('x'.repeat(bytes));
});

test('a response offers an undo only if it would work', async () => {
  const create = async (path: string, parents: boolean, send = ann) => {
    const body = { path, parents, data: null, acl: null, mode: 'persistent' };
    return (await send<CreateNodeResponse>('node', { method: 'POST', body })).change;
  };
  for (const parents of [false, true]) await undo(await create('/made', parents));
  expect(await create('/made/with/parents', true)).toBeNull();
  expect(await create('/may-not-delete', false, eve)).toBeNull();
  const lockout = { path: '/made', acl: aclView(world(permissions.READ)), aversion: 0, allowLockout: true };
  expect(await put('acl', lockout)).toMatchObject({ change: null });
});

test('every write that reaches a recreated znode is reported', () => checkAgainstModel(scene));
