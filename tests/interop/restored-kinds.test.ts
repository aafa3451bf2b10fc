import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { snapshotClusterId } from '@/lib/api/snapshots';
import type { ZooKeeperClient } from '@/lib/client/client';
import { aclView } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { ancestorPaths } from '@/lib/protocol/path';
import { limitsPath, parseLimits, statsPath } from '@/lib/protocol/quota';
import { scanSnapshotsDirectly } from '@/lib/services/core/trees/snapshot-scans';
import { openedSnapshot, OpenedSnapshot } from '@/lib/snapshot/opened-snapshot';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import { cluster, startServices, type ServicesHost } from '../support/console-host';
import { exported, plan, run } from '../support/import-jobs';
import { root, startMember, type Member } from '../support/member';
import { completed, importOf, zkDataWrites } from '../support/restore-methods';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Uses restored trees on Apache's server: TTLs expire, containers vanish, and quotas count and are enforced. */

let dir: string;
let apache: Member;
/** A server without extendedTypesEnabled. */
let plain: Member;
let client: ZooKeeperClient;
let host: ServicesHost;
/** A backup of /app, from the opened data folder of Apache's server. */
let backup: Buffer;

const limitsOf = (hard: number): string => `count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=${hard}`;
const make = (at: string) => client.create(at, Buffer.from('xy'), openAcl, 'persistent');
const exists = async (at: string): Promise<boolean> => (await client.exists(at)).value !== null;
const textAt = async (at: string): Promise<string> => (await client.getData(at)).value.data!.toString();
const untilGone = (at: string) => until(`${at} is gone`, async () => ((await exists(at)) ? undefined : true));

async function setQuota(owner: string, hard: number): Promise<void> {
  for (const at of ancestorPaths(limitsPath(owner)).slice(3)) if (!(await exists(at))) await make(at);
  await client.create(limitsPath(owner), Buffer.from(limitsOf(hard)), openAcl, 'persistent');
  await client.create(statsPath(owner), Buffer.from('count=0,bytes=0'), openAcl, 'persistent');
}

async function open(source: string): Promise<void> {
  const snapshot = new OpenedSnapshot('command', 'source');
  await snapshot.show(await snapshot.serve({ path: source }));
}

beforeAll(async () => {
  dir = await tempDir('restored-kinds');
  const flags = ['-Dznode.container.checkIntervalMs=20', '-Dzookeeper.enforceQuota=true'];
  [apache, plain] = await Promise.all([
    startMember('apache', { config: { extendedTypesEnabled: true }, flags }),
    startMember('zoodeck'),
  ]);
  client = connectTo(apache.port);
  host = startServices([
    cluster('c', [apache.port]),
    cluster('plain', [plain.port]),
    cluster('inner', [apache.port], { chroot: '/app' }),
  ]);
  await make('/app');
  await client.create('/app/box', null, openAcl, 'container');
  await make('/app/box/child');
  const fields = { data: null, acl: [...openAcl] };
  await client.multi([
    { op: 'createTTL', path: '/app/lease', ...fields, flags: 5, ttl: 1n },
    { op: 'create', path: '/app/lease/holder', ...fields, flags: 0 },
  ]);
  // It has 5 znodes, more than its hard limit, and its counter is ahead of them.
  await make('/app/team');
  for (let index = 0; index < 6; index += 1)
    await client.create('/app/team/n-', Buffer.from('xy'), openAcl, 'persistentSequential');
  for (const index of [0, 1]) await client.delete(`/app/team/n-000000000${index}`, -1);
  await setQuota('/app/team', 4);
  scanSnapshotsDirectly();
  await open(apache.dataDir);
  backup = await exported('/app', 'backup', snapshotClusterId);
});
afterAll(async () => {
  client?.close();
  await openedSnapshot()?.discard();
  await host?.stop();
  await Promise.all([apache?.stop(), plain?.stop()]);
  await removeDir(dir);
});

const zkRestore = (file: Buffer, options: Parameters<typeof zkDataWrites>[3], { port } = apache) =>
  zkDataWrites({ port, dir }, 'restore', file, options);

const methods: Readonly<Record<string, (file: Buffer, to: string) => Promise<unknown>>> = {
  console: (file, to) => completed({ ...importOf(to, file), overwrite: true }, 'c'),
  zkData: async (file, to) =>
    expect(await zkRestore(file, { to, overwrite: true })).toEqual({
      problems: 0,
      output: expect.not.stringContaining('failed'),
    }),
};

async function expectQuota(team: string): Promise<void> {
  expect(await textAt(limitsPath(team))).toBe(limitsOf(4));
  expect(parseLimits(await textAt(statsPath(team)))).toMatchObject({ count: 5, bytes: 10 });
  await expect(make(`${team}/more`)).rejects.toMatchObject({ code: 'QUOTAEXCEEDED' });
  for (const index of [2, 3]) await client.delete(`${team}/n-000000000${index}`, -1);
  const next = await client.create(`${team}/n-`, null, openAcl, 'persistentSequential');
  expect(next.value.path).toBe(`${team}/n-0000000006`);
}

describe.each(Object.entries(methods))('restored by %s', (name, restore) => {
  test('TTL znodes expire, containers vanish, and a quota is enforced at the new path', async () => {
    const to = `/${name}`;
    await restore(backup, to);
    await expectQuota(`${to}/team`);
    for (const child of ['box/child', 'lease/holder']) await client.delete(`${to}/${child}`, -1);
    for (const parent of ['box', 'lease']) await untilGone(`${to}/${parent}`);
  });

  test('parents that expire at once get their children', async () => {
    const to = `/${name}-brief`;
    const acl = aclView(openAcl);
    const line = (at: string, more = {}) => JSON.stringify({ path: at, data: null, acl, ...more });
    const parents = Array.from({ length: 150 }, (_, index) => `/p${index}`);
    const lines = parents.flatMap((at) => [
      line(at, { ttlMs: 1 }),
      line(`${at}/in`, { ttlMs: 1 }),
      line(`${at}/in/leaf`),
    ]);
    const file = ['{"format":"zoodeck","version":2}', line(''), ...lines, '{"end":true,"nodes":451}'].join(
      '\n',
    );
    await restore(Buffer.from(file), to);
    expect(await Promise.all(parents.map((at) => exists(`${to}${at}/in/leaf`)))).not.toContain(false);
  });

  test('a lower quota at the target is raised before the znodes are written', async () => {
    const to = `/${name}-raised`;
    for (const at of [to, `${to}/team`]) await make(at);
    await setQuota(`${to}/team`, 1);
    const text = gunzipSync(backup).toString().replace('countHardLimit=4', 'countHardLimit=9');
    await restore(Buffer.from(text.replace(/,"sha256":"\w+"/, '')), to);
    expect(await textAt(limitsPath(`${to}/team`))).toBe(limitsOf(9));
    expect(parseLimits(await textAt(statsPath(`${to}/team`)))).toMatchObject({ count: 5 });
  });
});

test('the undo of an import removes its quota', async () => {
  const { id } = await completed(importOf('/undone', await exported('/app/team', 'backup')), 'c');
  expect(await exists(statsPath('/undone'))).toBe(true);
  await completed({ kind: 'restore', job: id }, 'c');
  expect([await exists('/undone'), await exists('/zookeeper/quota/undone')]).toEqual([false, false]);
});

test('a quota that differs, is nested or is outside of the console’s chroot is named and left alone', async () => {
  for (const at of ['/outer', '/other', '/other/team']) await make(at);
  await Promise.all([setQuota('/outer', 99), setQuota('/other/team', 98)]);
  const leftBy = async (to: string, id = 'c') => (await plan(importOf(to, backup), id)).left;
  expect(await leftBy('/outer/in')).toEqual([{ path: '/outer/in/team', why: 'quotaNested' }]);
  expect(await leftBy('/other')).toContainEqual({ path: '/other/team', why: 'quotaDiffers' });
  expect(await leftBy('/in', 'inner')).toEqual([{ path: '/in/team', why: 'quotaUnsupported' }]);
  const nested = await zkRestore(backup, { to: '/outer/in' });
  expect(nested.output).toContain('1 quota left out, because a quota exists above or below: /outer/in/team');
  const differs = await zkRestore(backup, { to: '/other' });
  expect(differs.output).toMatch(/1 quota with different limits: \/other\/team\n[^]*Nothing was changed/);
  expect([nested.problems, differs.problems, await exists(limitsPath('/outer/in/team'))]).toEqual([
    1,
    1,
    false,
  ]);
});

test('TTL znodes become persistent, with their children, on members without extendedTypesEnabled', async () => {
  const planned = await plan(importOf('/a', backup), 'plain');
  expect(planned).toMatchObject({ madePersistent: 1, missing: [] });
  expect(await run(planned)).toMatchObject({ state: 'done', faults: [] });
  const { problems, output } = await zkRestore(backup, { to: '/b' }, plain);
  expect(output).toContain(
    '1 TTL znode to create as persistent, because the members lack extendedTypesEnabled=true: /b/lease',
  );
  expect([problems, output]).toEqual([0, expect.stringContaining('10 created')]);
});

async function zkData(...words: readonly string[]): Promise<{ code: number | string; output: string }> {
  const child = startChild(path.join(root, 'server/bin/zkData'), words);
  return { code: await child.exited, output: child.output() };
}

test('a backup from members has the quotas of its chroot, and says everywhere that it lacks the kinds', async () => {
  const file = path.join(dir, 'members.jsonl.gz');
  const lacking = 'TTLs and containers are missing from this backup';
  expect((await zkData('backup', '--server', `${apache.address}/app`, '--file', file)).output).toContain(
    lacking,
  );
  const content = readFileSync(file);
  await make('/jail');
  const restored = await zkRestore(content, { server: `${apache.address}/jail`, to: '/copy' });
  expect(restored).toEqual({ problems: 0, output: expect.stringContaining(lacking) });
  await expectQuota('/jail/copy/team');
  expect((await plan(importOf('/planned', content))).missing).toEqual(['ttls', 'containers']);
  const headOf = async (id: string) =>
    JSON.parse(
      gunzipSync(await exported('/', 'backup', id))
        .toString()
        .split('\n')[0]!,
    );
  expect((await headOf('inner')).missing).toEqual(['ttls', 'containers', 'quotas']);
  // Opening the file does not make it more complete, and it has the quota.
  await open(file);
  expect((await headOf(snapshotClusterId)).missing).toEqual(['ttls', 'containers']);
  expect((await exported('/team', 'jsonl', snapshotClusterId)).toString()).toContain(limitsOf(4));
});
