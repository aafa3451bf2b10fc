import { mkdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { runToEnd, startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { MixedEnsemble, type EnsembleOptions } from '../support/ensemble-members';
import { fieldCases } from '../support/field-cases.mjs';
import { fourLetter } from '../support/four-letter';
import { startMember, type Member, type MemberKind } from '../support/member';
import { createChildren } from '../support/other-client';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** Tests data folders from production, and requests that have crashed ensembles. */

let home: string;
const ensembles: MixedEnsemble[] = [];
const members: Member[] = [];
const clients: ZooKeeperClient[] = [];

beforeEach(async () => void (home = await tempDir('field-data')));
afterEach(async () => {
  for (const client of clients.splice(0)) client.close();
  await Promise.all([...ensembles.splice(0), ...members.splice(0)].map((one) => one.stop()));
  vi.unstubAllEnvs();
  await removeDir(home);
});

/** Unpacks a case's data folder and returns its path. Each test needs a new copy, because a start modifies it. */
async function unpacked(name: string, into = home): Promise<string> {
  mkdirSync(into, { recursive: true });
  await runToEnd('tar', ['-xJSf', path.join(fieldCases, 'server', `${name}.tar.xz`), '-C', into]);
  return path.join(into, name);
}

async function member(...args: Parameters<typeof startMember>): Promise<Member> {
  const started = await startMember(...args);
  members.push(started);
  return started;
}

async function ensembleOf(kinds: readonly MemberKind[], more: Partial<EnsembleOptions> = {}) {
  const ensemble = await MixedEnsemble.start({ kinds, ...more });
  ensembles.push(ensemble);
  return ensemble;
}

function clientOf(port: number): ZooKeeperClient {
  const client = connectTo(port);
  clients.push(client);
  return client;
}

/** Runs a case's script. */
const startScript = (name: string, ...args: readonly number[]): Child =>
  startChild('/usr/bin/python3', ['-u', path.join(fieldCases, 'server', name), ...args.map(String)], {
    env: { PYTHONDONTWRITEBYTECODE: '1' },
  });

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => `n${index}`);

const nodeCount = async (port: number): Promise<number> =>
  Number(/^Node count: (\d+)$/m.exec(await fourLetter(port, 'srvr'))![1]);

test('acl: loads all of a snapshot taken while clients created znodes with unique ACLs', async () => {
  const dataDir = await unpacked('acl');
  const server = await member('zoodeck', { dataDir });
  expect(await nodeCount(server.port)).toBe(41_418);
  expect(server.child.output()).not.toContain('Neither snapshot nor logs hold the ACL');
});

test('jump-in-log: a standalone server refuses to start, and names the file and offset', async () => {
  const dataDir = await unpacked('jump-in-log');
  await expect(member('zoodeck', { dataDir })).rejects.toThrow(
    `Transactions are missing: ${dataDir}/version-2/log.100024c38 continues with 0x10002a261 at offset 49289`,
  );
});

test('jump-in-log: a member gets the whole tree from its leader', async () => {
  const ensemble = await ensembleOf(['zoodeck', 'apache', 'apache']);
  const own = ensemble.member(1);
  await own.halt();
  await own.wipe();
  const client = ensemble.client([3]);
  await client.create('/lost2', null, openAcl, 'persistent');
  await createChildren(client, '/lost2', numbered(22_000));
  renameSync(await unpacked('jump-in-log'), own.dataDir);
  await own.start();
  expect(await own.serving()).toBe('follower');
  expect((await ensemble.client([1]).getChildren('/lost2')).value.children).toHaveLength(22_000);
  expect(await nodeCount(own.port)).toBe(await nodeCount(ensemble.member(3).port));
});

test('jump-between-logs: a skipped zxid stops neither a standalone server nor a member', async () => {
  const alone = await member('zoodeck', { dataDir: await unpacked('jump-between-logs') });
  for (const id of [1, 2])
    renameSync(await unpacked('jump-between-logs', path.join(home, `${id}`)), path.join(home, `data${id}`));
  const ensemble = await ensembleOf(['zoodeck', 'apache'], { home });
  await ensemble.settled();
  const counts = await Promise.all(ensemble.members.map(({ port }) => nodeCount(port)));
  expect(new Set(counts).size).toBe(1);
  expect(await nodeCount(alone.port)).toBe(counts[0]);
});

test('nullmulti.py: followers continue after their leader skips a zxid, and restart from that log', async () => {
  const ensemble = await ensembleOf(['zoodeck', 'zoodeck', 'apache']);
  const [one, two] = [ensemble.member(1), ensemble.member(2)];
  // Apache 3.8.0 never replies to this request.
  const asking = startScript('nullmulti.py', ensemble.member(3).port, 1);
  const client = ensemble.client([1]);
  await until('the leader has skipped a zxid', async () => {
    await client.create('/behind-', null, openAcl, 'persistentSequential');
    return [one, two].every((own) => own.output().includes('skipped')) || undefined;
  });
  await asking.kill();
  expect(`${one.output()}${two.output()}`).not.toContain('no longer');
  await ensemble.settled();
  await one.kill();
  await one.start();
  expect(await one.serving()).toBe('follower');
  expect(one.output()).toContain('No transaction is missing: a leader skipped the numbers between');
  await ensemble.settled();
});

test.each<[string, readonly MemberKind[]]>([
  ['ours, with followers of both kinds', ['apache', 'zoodeck', 'zoodeck']],
  ['Apache’s, with followers of both kinds', ['apache', 'zoodeck', 'apache']],
  ['Apache’s, with followers of ours', ['zoodeck', 'zoodeck', 'apache']],
])('eph.py: the leader survives closing a session with 2.4 MiB of ephemeral paths: %s', async (_, kinds) => {
  const ensemble = await ensembleOf(kinds);
  const [own, leader] = [ensemble.member(2), ensemble.member(3)];
  const asking = startScript('eph.py', leader.port, 5_000, 500);
  expect(await asking.exited).toBe(0);
  expect(asking.output()).toMatch(/^ephemerals 5000 errors 0 .*\ncloseSession \(\d+, \d+, 0\)$/m);
  const client = ensemble.client([2]);
  await client.sync('/');
  expect((await client.getChildren('/services')).value.children).toEqual([]);
  await client.create('/after', null, openAcl, 'persistent');
  expect(await leader.role()).toBe('leader');
  expect(own.output()).not.toContain('no longer');
});

test('non-ascii-datadir: serves the data that Apache’s server wrote for a non-ASCII dataDir', async () => {
  // Java names files in the locale's encoding.
  vi.stubEnv('LC_ALL', 'C.UTF-8');
  const dataDir = path.join(home, '数据');
  const apache = await member('apache', { dataDir });
  await clientOf(apache.port).create('/kept', Buffer.from('of Apache'), openAcl, 'persistent');
  await apache.halt();
  const own = await member('zoodeck', { dataDir });
  expect((await clientOf(own.port).getData('/kept')).value.data?.toString()).toBe('of Apache');
});
