import { cp } from 'node:fs/promises';
import { basename } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as backups from '@/app/api/clusters/[cluster]/backups/route';
import * as undo from '@/app/api/clusters/[cluster]/changes/[id]/undo/route';
import * as changes from '@/app/api/clusters/[cluster]/changes/route';
import * as node from '@/app/api/clusters/[cluster]/node/route';
import * as overview from '@/app/api/clusters/[cluster]/overview/route';
import * as identity from '@/app/api/settings/clusters/[id]/identity/route';
import type { AccessSettings } from '@/lib/config/access-settings';
import { consoleHost } from '@/lib/config/host';
import { openAccess } from '@/lib/config/resolve-access';
import type { ClusterSettings } from '@/lib/config/settings';
import { openAcl, permissions } from '@/lib/protocol/data';
import { defaultBackupFolder } from '@/lib/services/bulk/backups/schedules';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { identityQuestions } from '@/lib/services/core/identity/questions';
import { visitLimits } from '@/lib/services/core/identity/read-evidence';
import { startRecognizing } from '@/lib/services/core/identity/recognize';
import { loadFormClusters } from '@/lib/services/entry/managed-clusters/activation';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { auditLines, codeOf, formAs, inUse, reload } from '../lib/services/entry/managed-clusters/scene';
import { connectTo } from '../support/connect';
import { callRoute, cluster, startServices, type ServicesHost } from '../support/console-host';
import { startApacheEnsemble } from '../support/ensemble';
import { plan, run } from '../support/import-jobs';
import { startMember, type Member, type MemberOptions, type ServerKind } from '../support/member';
import { asUser, rulesWith } from '../support/people';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** The console recognizes an ensemble by what real members say, or asks. */

const headers = asUser('ann');
const form = formAs(headers);
const everybody = [{ name: 'all', who: ['*'], can: ['all'] }];
const guarding = (id: string): AccessSettings =>
  rulesWith(everybody, {
    masked: [{ clusters: [id], paths: ['/app/secret'] }],
    approval: [{ clusters: [id], paths: ['/app/locked/**'] }],
  });

let host: ServicesHost;

async function boot(clusters: ClusterSettings[], access: AccessSettings, dataDir?: string): Promise<void> {
  host = startServices(clusters, dataDir, access);
  consoleHost().settings = { ...consoleHost().settings, manage: true };
  // The console recognizes a member that misses these limits later. Here, every member answers or refuses, and the
  // tests check the first result.
  Object.assign(visitLimits(), { roundMs: 60_000, stepMs: 60_000, slowMemberMs: 60_000 });
  await loadFormClusters();
  await startRecognizing();
}

async function start(clusters: ClusterSettings[], access = openAccess): Promise<void> {
  await boot(clusters, access);
  onTestFinished(() => host.stop());
}

async function restart(clusters: ClusterSettings[], meanwhile?: () => Promise<unknown>): Promise<void> {
  const keptAs = `${host.dataDir}-next`;
  const access = consoleHost().settings.access;
  await host.stop({ keptAs });
  await meanwhile?.();
  await boot(clusters, access, keptAs);
}

async function member(kind: ServerKind = 'zoodeck', options?: MemberOptions): Promise<Member> {
  const started = await startMember(kind, options);
  onTestFinished(() => started.stop());
  return started;
}

async function forwardTo({ port }: Member): Promise<TcpProxy> {
  const proxy = await startTcpProxy(port);
  onTestFinished(() => proxy.stop());
  return proxy;
}

async function fill({ port }: Member, isClosed = false): Promise<void> {
  const client = connectTo(port);
  for (const path of ['/app', '/app/secret', '/app/locked'])
    await client.create(path, Buffer.from('text'), openAcl, 'persistent');
  if (isClosed) await client.setACL('/', [{ perms: permissions.ALL, scheme: 'ip', id: '192.0.2.1' }], -1);
  await client.close();
}

/** Call this in turn. Servers that start or create `/app` in the same millisecond look like one, or like a copy. */
async function filledMember(kind?: ServerKind, isClosed = false): Promise<Member> {
  const started = await member(kind);
  await fill(started, isClosed);
  return started;
}

async function copyOf(original: Member): Promise<Member> {
  const dataDir = await tempDir('copy');
  onTestFinished(() => removeDir(dataDir));
  await cp(original.dataDir, dataDir, { recursive: true, filter: (file) => !/lock/i.test(basename(file)) });
  return member(original.kind, { dataDir });
}

const create = (id: string, path: string) =>
  callRoute(node.POST, 'POST', id, { headers, body: { path, data: null, mode: 'persistent', acl: null } });

/** Waits until the members have answered, and the console has drawn its conclusions. */
const recognized = (id: string) =>
  until(`${id} is recognized`, () => {
    clusterSession(inUse(id)!).use();
    return ensembleRegistry().ensembles.some(({ key, isChecked }) => key === id && isChecked) || undefined;
  });

/** Makes a schedule and a change. */
async function setUp(id: string, path = '/app/made'): Promise<void> {
  await recognized(id);
  const body = {
    name: 'daily',
    paths: ['/app'],
    when: 'every hour',
    timeZone: 'UTC',
    folder: defaultBackupFolder(),
    keep: 3,
  };
  expect(codeOf(await callRoute(backups.POST, 'POST', id, { headers, body }))).toBe('OK');
  expect(codeOf(await create(id, path))).toBe('OK');
}

const changesOf = async (id: string): Promise<{ id: number; path: string }[]> =>
  (await callRoute(changes.GET, 'GET', id, { headers })).body.changes;

async function stateOf(id: string): Promise<{ schedules: number; changes: string[]; asks: string[] }> {
  return {
    schedules: (await callRoute(backups.GET, 'GET', id, { headers })).body.schedules.length,
    changes: (await changesOf(id)).map(({ path }) => path),
    asks: identityQuestions(id).map(({ reason }) => reason),
  };
}

const followed = { schedules: 1, changes: ['/app/made'], asks: [] };
const empty = { schedules: 0, changes: [], asks: [] };

const answer = (id: string, given: 'same' | 'different', ensemble = identityQuestions(id)[0]!.ensemble) =>
  callRoute(identity.PUT, 'PUT', '', { headers, params: { id }, body: { ensemble, answer: given } });

/** Returns whether the mask and the approval rule apply. */
async function guardsOf(id: string, app = '/app'): Promise<[boolean, boolean]> {
  const { body } = await callRoute(node.GET, 'GET', id, { headers, query: { path: `${app}/secret` } });
  return [
    body.masked! && body.data === null,
    codeOf(await create(id, `${app}/locked/${id}`)) === 'APPROVAL_REQUIRED',
  ];
}

describe('another address', () => {
  test.each(['zoodeck', 'apache', 'apache 3.4'] as const)(
    'a standalone %s keeps its schedules and undo behind a port-forward, and another one under its id gets none',
    async (kind) => {
      const own = await filledMember(kind, true);
      const other = await filledMember(kind);
      await start([cluster('main', [own.port])]);
      await setUp('main');
      await reload({ clusters: [cluster('main', [(await forwardTo(own)).port])] });
      await recognized('main');
      expect(await stateOf('main')).toEqual(followed);
      await restart([cluster('main', [other.port])]);
      await recognized('main');
      expect(await stateOf('main')).toMatchObject({ schedules: 0, changes: [] });
      await restart([cluster('renamed', [own.port])]);
      await recognized('renamed');
      expect(await stateOf('renamed')).toEqual(followed);
      const params = { id: String((await changesOf('renamed'))[0]!.id) };
      expect(codeOf(await callRoute(undo.POST, 'POST', 'renamed', { params, headers }))).toBe('OK');
    },
  );

  test.each(['apache', 'apache 3.4'] as const)(
    'an ensemble of %s is recognized through other members, also while the console is stopped',
    async (release) => {
      const ensemble = await startApacheEnsemble(3, { release });
      onTestFinished(() => ensemble.stop());
      const [first, second] = ensemble.members as [Member, Member];
      await fill(first);
      await start([cluster('main', [first.port])]);
      await setUp('main');
      // 3.4 has no list of members, so one of the addresses must lead to a member that the console has seen.
      const next = release === 'apache' ? [second] : [first, second];
      const ports = (await Promise.all(next.map(forwardTo))).map(({ port }) => port);
      await restart([cluster('main', ports)]);
      await recognized('main');
      expect(await stateOf('main')).toEqual(followed);
    },
  );

  test('a name for the IP address changes one row, even if the member has restarted', async () => {
    const own = await filledMember();
    await start([cluster('main', [own.port])]);
    await setUp('main');
    const named = { ...cluster('main', []), members: [{ host: 'localhost', port: own.port }] };
    await restart([named], () => own.halt().then(() => own.restart()));
    expect(await stateOf('main')).toEqual(followed);
    expect(journalDatabase().prepare('SELECT total_changes() AS rows').get()).toMatchObject({ rows: 1 });
  });

  test('an address that does not answer raises a problem, which ends when the member is recognized', async () => {
    const own = await filledMember();
    await start([cluster('main', [own.port])], guarding('main'));
    await setUp('main');
    const proxy = await forwardTo(own);
    proxy.refuse(true);
    await reload({ clusters: [cluster('main', [proxy.port])] });
    expect(await stateOf('main')).toEqual({ ...empty, asks: ['noAnswer'] });
    const { problems } = (await callRoute(overview.GET, 'GET', 'main', { headers })).body;
    expect(problems).toContainEqual(expect.objectContaining({ kind: 'identityUnknown' }));
    proxy.refuse(false);
    await until('the question ends', () => identityQuestions().length === 0 || undefined);
    expect(await stateOf('main')).toEqual(followed);
    await restart([cluster('main', [proxy.port])], () => own.halt());
    expect(await stateOf('main')).toEqual(followed);
  });

  test.each([
    ['same', { ...followed, changes: ['/app/later', '/app/made'] }],
    ['different', { ...empty, changes: ['/app/later'] }],
  ] as const)(
    'a restored copy asks, and the answer "%s" is audited and survives a restart',
    async (given, after) => {
      const own = await filledMember();
      await start([cluster('main', [own.port])], guarding('main'));
      await setUp('main');
      const moved = [cluster('main', [(await copyOf(own)).port])];
      await reload({ clusters: moved });
      await recognized('main');
      await create('main', '/app/later');
      await restart(moved);
      expect(await stateOf('main')).toEqual({ schedules: 0, changes: ['/app/later'], asks: ['mayBeCopy'] });
      expect(codeOf(await answer('main', given, 'unknown'))).toBe('UNKNOWN_QUESTION');
      expect((await answer('main', given)).body.questions).toEqual([]);
      expect(auditLines().at(-1)).toMatchObject({
        act: 'clusterIdentify',
        cluster: 'main',
        details: { answer: given },
      });
      await restart(moved);
      expect(await stateOf('main')).toEqual(after);
    },
  );

  test('a job can be undone under another id, after its first id has gone to another ensemble', async () => {
    const own = await filledMember();
    const other = await filledMember();
    await start([cluster('main', [own.port])]);
    await recognized('main');
    const job = await run(await plan({ kind: 'deleteTree', paths: ['/app'] }, 'main'), 'app');
    expect(job.state).toBe('done');
    await reload({ clusters: [cluster('renamed', [own.port]), cluster('main', [other.port])] });
    expect(await run(await plan({ kind: 'restore', job: job.id }, 'renamed'))).toMatchObject({
      state: 'done',
      done: 3,
    });
    const client = connectTo(own.port);
    expect((await client.getData('/app/secret').finally(() => client.close())).value.data).toEqual(
      Buffer.from('text'),
    );
    expect(await changesOf('main')).toEqual([]);
  });
});

test('a subtree can move to a path below its own in a restored copy, but not through a second entry', async () => {
  const own = await filledMember();
  const ports = { copy: (await copyOf(own)).port, second: (await forwardTo(own)).port };
  const others = Object.entries(ports).map(([id, port]) => cluster(id, [port], { chroot: '/app' }));
  await start([cluster('main', [own.port]), ...others]);
  const moveTo = (id: string) =>
    plan({ kind: 'moveTree', from: { cluster: 'main', paths: ['/app'] }, to: '/below' }, id);
  await expect(moveTo('second')).rejects.toThrow('itself or below it');
  expect(await moveTo('copy')).toMatchObject({ state: 'planned' });
});

describe('masks and approval rules', () => {
  test.each([false, true])(
    'apply to a second entry with another address and a chroot (closed root: %s)',
    async (isClosed) => {
      const own = await filledMember('zoodeck', isClosed);
      const other = await filledMember('zoodeck', isClosed);
      const second = cluster('second', [(await forwardTo(own)).port], { chroot: '/app' });
      await start(
        [cluster('orders', [own.port]), second, cluster('other', [other.port])],
        guarding('orders'),
      );
      await Promise.all(['orders', 'second', 'other'].map(recognized));
      expect(await guardsOf('second', '')).toEqual([true, true]);
      await until('no question is open', () => identityQuestions().length === 0 || undefined);
      expect(await guardsOf('other')).toEqual([false, false]);
    },
  );

  test('stay on an entry for another member of 3.4, where only the zxids can be compared', async () => {
    const ensemble = await startApacheEnsemble(3, { release: 'apache 3.4' });
    onTestFinished(() => ensemble.stop());
    await fill(ensemble.members[0]!);
    const ids = ['orders', 'second', 'third'];
    await start(
      ensemble.members.map(({ port }, at) => cluster(ids[at]!, [port])),
      guarding('orders'),
    );
    for (const id of ids) expect(await guardsOf(id)).toEqual([true, true]);
  });

  test('do not apply to a copy that runs beside the original', async () => {
    const own = await filledMember();
    const first = cluster('orders', [own.port]);
    await start([first], guarding('orders'));
    await reload({ clusters: [first, cluster('staging', [(await copyOf(own)).port])] });
    await recognized('staging');
    expect([await guardsOf('staging'), identityQuestions()]).toEqual([[false, false], []]);
  });

  test('do not reach a copy through an upgrade while the original is stopped', async () => {
    const own = await filledMember();
    const clusters = [
      cluster('orders', [own.port]),
      cluster('app', [own.port], { chroot: '/app' }),
      cluster('staging', [(await copyOf(own)).port]),
    ];
    await start(clusters, guarding('orders'));
    await setUp('orders');
    // Release 0.5.0 knew the top-level znodes, but not which ensembles differ.
    const forgotten = `json_set(state, '$.distinct', json('[]'), '$.evidence.sessions', json('[]'))`;
    await restart(clusters, async () => {
      await own.halt();
      const db = connectDatabase(`${host.dataDir}-next/console/changes.db`);
      db.exec(`UPDATE ensembles SET state = ${forgotten}`);
      db.close();
    });
    expect([await guardsOf('staging'), identityQuestions()]).toEqual([[false, false], []]);
  });

  test('leave a new copy when the original returns, although nobody opens it', async () => {
    const own = await filledMember();
    const proxy = await forwardTo(own);
    const first = [cluster('orders', [proxy.port]), cluster('app', [proxy.port], { chroot: '/app' })];
    await start(first, guarding('orders'));
    proxy.refuse(true);
    await restart([...first, cluster('staging', [(await copyOf(own)).port])]);
    expect(await guardsOf('staging')).toEqual([true, true]);
    proxy.refuse(false);
    await until('the doubt ends', () => identityQuestions().length === 0 || undefined);
    await until(
      'app connects',
      () => clusterSession(inUse('app')!).use().status.state === 'connected' || undefined,
    );
    await reload({});
    expect([await guardsOf('staging'), await guardsOf('app', '')]).toEqual([
      [false, false],
      [true, true],
    ]);
  });

  test.each(['its members', 'a person'])(
    'of an entry that has never connected hold until the answer of %s',
    async (who) => {
      const own = await filledMember();
      const other = await filledMember();
      const proxy = await forwardTo(own);
      proxy.refuse(true);
      const second = cluster('second', [own.port], { chroot: '/app' });
      await start(
        [cluster('orders', [proxy.port]), second, cluster('other', [other.port])],
        guarding('orders'),
      );
      expect([await guardsOf('second', ''), await guardsOf('other')].flat()).toEqual([
        true,
        true,
        true,
        true,
      ]);
      expect(identityQuestions()).toMatchObject(
        ['second', 'other'].map((id) => ({ cluster: 'orders', id, reason: 'noAnswer', pausesWork: false })),
      );
      if (who === 'its members') proxy.refuse(false);
      else
        for (const given of ['same', 'different'] as const)
          expect(codeOf(await answer('orders', given))).toBe('OK');
      await until('no question is open', () => identityQuestions().length === 0 || undefined);
      await reload({});
      expect([await guardsOf('second', ''), await guardsOf('other')].flat()).toEqual([
        true,
        true,
        false,
        false,
      ]);
    },
  );

  test('of a later entry that cannot connect reach only the entries at its address', async () => {
    const own = await filledMember();
    const other = await filledMember();
    const proxy = await forwardTo(own);
    const earlier = [cluster('first', [proxy.port]), cluster('other', [other.port])];
    await start(earlier, guarding('orders'));
    await setUp('first');
    proxy.refuse(true);
    const named = { ...cluster('orders', []), members: [{ host: 'localhost', port: proxy.port }] };
    await reload({ clusters: [...earlier, named] });
    expect(consoleHost().settings.access.masked.flatMap(({ clusters }) => clusters)).toEqual([
      'orders',
      'first',
    ]);
  });

  test('follow a cluster that is removed and added under another id and address', async () => {
    const own = await filledMember();
    await start([], guarding('orders'));
    await form.add({ id: 'orders', connect: own.address });
    await setUp('orders');
    const connect = `127.0.0.1:${(await forwardTo(own)).port}`;
    expect(codeOf(await form.add({ id: 'shop', connect }))).toBe('CLUSTER_EXISTS');
    await form.remove('orders');
    expect(codeOf(await form.add({ id: 'shop', connect }))).toBe('OK');
    await recognized('shop');
    await restart([]);
    expect([await guardsOf('shop'), await stateOf('shop')]).toEqual([[true, true], followed]);
  });

  test('an entry from the form is disabled when it turns out to bypass write protection', async () => {
    const own = await member();
    await start([cluster('orders', [own.port], { readOnly: true })], rulesWith(everybody, {}));
    await recognized('orders');
    const proxy = await forwardTo(own);
    proxy.refuse(true);
    expect(codeOf(await form.add({ id: 'shop', connect: `127.0.0.1:${proxy.port}` }))).toBe('OK');
    proxy.refuse(false);
    clusterSession(inUse('shop')!).use();
    await until('it is disabled', () => inUse('shop') === undefined || undefined);
    expect((await form.list()).body.clusters[1]!.inactive).toBe('duplicate');
  });
});
