import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { planEndLine, planHeadLine, planLineText } from '@/lib/data/compare/plan-file';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { digestId } from '@/lib/services/core/acls/digest';
import { runBackup } from '@/server/tools/data/backup-cluster';
import { parseCredential } from '@/server/tools/data/cluster-client';
import { runApply } from '@/server/tools/data/plan-commands';
import { runRestore, type RestoreOptions } from '@/server/tools/data/restore-cluster';
import { connectTo } from '@/tests/support/connect';
import { startInProcess, type InProcessServer } from '@/tests/support/in-process';
import { Lines } from '@/tests/support/lines';
import { removeDir, tempDir } from '@/tests/support/temp';
import { until } from '@/tests/support/wait';

/** Staging and production have the same paths, so only their znodes show where a backup came from. */

const auth = [parseCredential('digest:ops:example')!];
const aclOf = (...users: string[]): Acl[] =>
  ['ops', ...users].map((user) => ({ scheme: 'digest', id: digestId(user, 'example'), perms: 31 }));

interface Ensemble {
  readonly server: InProcessServer;
  readonly client: ZooKeeperClient;
}

let folder: string;
let staging: Ensemble;
let prod: Ensemble;

beforeEach(async () => {
  folder = await tempDir('restore-origin');
  const start = async (name: string) => {
    const server = await startInProcess(path.join(folder, name), { forceSync: 'no' });
    return { server, client: connectTo(server.port, { credentials: auth }) };
  };
  staging = await start('staging');
  prod = await start('prod');
});
afterEach(async () => {
  for (const { server, client } of [staging, prod]) {
    client.close();
    await server.close();
  }
  await removeDir(folder);
});

const optionsOf = ({ server }: Ensemble) => ({ server: `127.0.0.1:${server.port}`, auth, pace: 100_000 });

/** Ends in a later millisecond, so that no two of these steps have the same time. */
async function step(work: Promise<unknown>): Promise<void> {
  await work;
  const ended = Date.now();
  await until('the clock has advanced', () => Date.now() > ended + 1 || undefined);
}

async function plant({ client }: Ensemble, acls: Record<string, readonly Acl[]>): Promise<void> {
  for (const [at, acl] of Object.entries(acls))
    await step(client.create(at, Buffer.from('x'), acl, 'persistent'));
}

async function backup(from: Ensemble, root: string): Promise<string> {
  const file = path.join(folder, 'backup.jsonl.gz');
  await step(runBackup([root], { ...optionsOf(from), file, name: 'zookeeper' }, new Lines(1)));
  return file;
}

/** Rewrites a backup as 1.0.0 wrote it. */
function withoutAnchors(file: string): string {
  const lines = gunzipSync(readFileSync(file)).toString().trimEnd().split('\n');
  const dropped = (key: string, value: unknown) =>
    ['anchors', 'members', 'paths', 'sha256'].includes(key) ? undefined : value;
  writeFileSync(file, lines.map((line) => `${JSON.stringify(JSON.parse(line), dropped)}\n`).join(''));
  return file;
}

const restore = (file: string, into: Ensemble, more: Partial<RestoreOptions> = {}) =>
  runRestore(file, { ...optionsOf(into), overwrite: true, ...more }, new Lines(1));
const aclAt = async ({ client }: Ensemble, at: string) => (await client.getACL(at)).value.acl;

test('a new service from open staging is not open below production’s protected parent', async () => {
  await plant(prod, { '/config': aclOf('live') });
  await plant(staging, { '/config': openAcl, '/config/orders': openAcl, '/config/orders/db': openAcl });
  expect(await restore(await backup(staging, '/config/orders'), prod)).toBe(0);
  expect(await aclAt(prod, '/config/orders/db')).toEqual(aclOf('live'));
});

test('staging’s user does not come along below an open parent', async () => {
  await plant(prod, { '/config': openAcl });
  await plant(staging, { '/config': openAcl, '/config/orders': aclOf('test') });
  await expect(restore(await backup(staging, '/config/orders'), prod)).rejects.toThrow('--new-acl');
  expect((await prod.client.exists('/config/orders')).value).toBeNull();
});

test('an older ensemble without any of the saved top-level znodes gets no user of the backup', async () => {
  await plant(prod, { '/other': openAcl });
  await plant(staging, { '/app': aclOf('test') });
  const file = await backup(staging, '/app');
  await expect(restore(file, prod)).rejects.toThrow('--new-acl');
  await expect(restore(withoutAnchors(file), prod)).rejects.toThrow(/\/app names users.*--acls/);
  expect((await prod.client.exists('/app')).value).toBeNull();
});

test('a backup of a copied data folder does not open the original', async () => {
  await plant(prod, { '/app': aclOf('live') });
  cpSync(path.join(folder, 'prod'), path.join(folder, 'copy'), {
    recursive: true,
    filter: (file) => !/lock/i.test(file),
  });
  const server = await startInProcess(path.join(folder, 'copy'), { forceSync: 'no' });
  const copy = { server, client: connectTo(server.port, { credentials: auth }) };
  try {
    await copy.client.setACL('/app', openAcl, -1);
    await expect(restore(await backup(copy, '/app'), prod)).rejects.toThrow('/app is protected');
    expect(await aclAt(prod, '/app')).toEqual(aclOf('live'));
  } finally {
    copy.client.close();
    await server.close();
  }
});

test('a deleted subtree comes back open below its own protected parent', async () => {
  await plant(prod, { '/other': openAcl, '/dubbo': openAcl });
  await prod.client.setACL('/', aclOf(), -1);
  const file = await backup(prod, '/dubbo');
  await prod.client.delete('/dubbo', -1);
  expect(await restore(file, prod)).toBe(0);
  expect(await aclAt(prod, '/dubbo')).toEqual(openAcl);
});

test('a new ensemble gets the saved ACLs, also from a second run', async () => {
  await plant(staging, { '/app': aclOf('test'), '/app/db': aclOf('dba'), '/app/public': openAcl });
  const file = await backup(staging, '/app');
  expect(await restore(file, prod)).toBe(0);
  await prod.client.delete('/app/db', -1);
  expect(await restore(file, prod)).toBe(0);
  expect([await aclAt(prod, '/app/db'), await aclAt(prod, '/app/public')]).toEqual([aclOf('dba'), openAcl]);
});

test('a backup of unknown origin displaces no protection until the user decides', async () => {
  await plant(prod, { '/config': aclOf('live') });
  await plant(staging, { '/config': openAcl, '/config/orders': openAcl });
  const file = withoutAnchors(await backup(staging, '/config/orders'));
  await expect(restore(file, prod)).rejects.toThrow(/\/config is protected.*--acls.*--no-acls/);
  expect((await prod.client.exists('/config/orders')).value).toBeNull();
  expect(await restore(file, prod, { acls: false })).toBe(0);
  expect(await aclAt(prod, '/config/orders')).toEqual(aclOf('live'));
  await expect(restore(file, prod)).rejects.toThrow('/config/orders is protected');
  expect(await restore(file, prod, { acls: true })).toBe(0);
  expect(await aclAt(prod, '/config/orders')).toEqual(openAcl);
});

const readable = [...aclOf(), { ...openAcl[0]!, perms: 1 }];

test.each([
  { who: 'no user', logins: [], acl: readable, text: 'does not grant CREATE' },
  { who: 'no user', logins: [], acl: aclOf(), text: 'cannot be read' },
  { who: 'another user', logins: ['digest:test:example'], acl: readable, text: 'does not grant CREATE' },
])('no part of a plan runs as $who if an ACL $text', async ({ logins, acl, text }) => {
  const wrong = logins.map((login) => parseCredential(login)!);
  await plant(prod, { '/closed': acl });
  const file = path.join(folder, 'plan.jsonl');
  const create = (at: string) =>
    planLineText({ op: 'create', path: at, acl: [{ scheme: 'world', id: 'anyone', permissions: ['READ'] }] });
  const head = planHeadLine({ cluster: '', root: '/', at: '' });
  writeFileSync(file, head + create('/open') + create('/closed/new') + planEndLine);
  await expect(runApply(file, { ...optionsOf(prod), auth: wrong }, new Lines(1))).rejects.toThrow(
    `/closed ${text}`,
  );
  expect((await prod.client.exists('/open')).value).toBeNull();
  expect(await runApply(file, optionsOf(prod), new Lines(1))).toBe(0);
});
