import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl } from '@/lib/protocol/data';
import { startChild, type Child } from '../support/child';
import { connectTo } from '../support/connect';
import { MixedEnsemble } from '../support/ensemble-members';
import { startMember, type Member, type MemberKind } from '../support/member';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';
import { pythonEnv } from './python-case';

/** Tests requests that have crashed ensembles, and a data folder that Apache's server creates during the test. */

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

async function member(...args: Parameters<typeof startMember>): Promise<Member> {
  const started = await startMember(...args);
  members.push(started);
  return started;
}

async function ensembleOf(kinds: readonly MemberKind[]) {
  const ensemble = await MixedEnsemble.start({ kinds });
  ensembles.push(ensemble);
  return ensemble;
}

function clientOf(port: number): ZooKeeperClient {
  const client = connectTo(port);
  clients.push(client);
  return client;
}

/** Runs a program of programs/server. */
const startScript = (name: string, ...args: readonly number[]): Child =>
  startChild(
    '/usr/bin/python3',
    ['-u', path.join(import.meta.dirname, 'programs/server', name), ...args.map(String)],
    {
      env: pythonEnv,
    },
  );

test('nullmulti.py: followers continue after their leader skips a zxid, and restart from that log', async () => {
  const ensemble = await ensembleOf(['zoodeck', 'zoodeck', 'apache']);
  const one = ensemble.member(1);
  const two = ensemble.member(2);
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
  const own = ensemble.member(2);
  const leader = ensemble.member(3);
  const asking = startScript('eph.py', leader.port, 5_000, 500);
  expect(await asking.exited, asking.output()).toBe(0);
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
