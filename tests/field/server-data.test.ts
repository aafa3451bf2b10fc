import { mkdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { runToEnd } from '../support/child';
import { MixedEnsemble, type EnsembleOptions } from '../support/ensemble-members';
import { fieldCases } from '../support/field-cases.ts';
import { fourLetter } from '../support/four-letter';
import { startMember, type Member, type MemberKind } from '../support/member';
import { createChildren } from '../support/other-client';
import { removeDir, tempDir } from '../support/temp';

/** Tests data folders from production. */

let home: string;
const ensembles: MixedEnsemble[] = [];
const members: Member[] = [];

beforeEach(async () => void (home = await tempDir('field-data')));
afterEach(async () => {
  await Promise.all([...ensembles.splice(0), ...members.splice(0)].map((one) => one.stop()));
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
