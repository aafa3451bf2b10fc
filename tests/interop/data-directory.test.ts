import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { isDamage } from '@/lib/api/snapshots';
import type { ZooKeeperClient } from '@/lib/client/client';
import { openAcl, type Acl } from '@/lib/protocol/data';
import { formatSessionId } from '@/lib/protocol/session-id';
import { imageAt } from '@/server/recorder/images';
import { findSource } from '@/server/source/find';
import { loadSource } from '@/server/source/load';
import type { ServerFiles } from '@/server/source/source';
import { connectTo } from '../support/connect';
import { runToEnd } from '../support/child';
import { mntr } from '../support/four-letter';
import {
  apacheToolCommand,
  root,
  startMember,
  type Member,
  type MemberKind,
  type MemberOptions,
} from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/**
 * Runs both servers on one data folder. Each must load the other's logs and snapshots with every znode, Stat, ACL,
 * session and digest unchanged.
 */

const folders: string[] = [];
const members: Member[] = [];
const clients: ZooKeeperClient[] = [];

afterEach(async () => {
  for (const client of clients.splice(0)) client.close();
  for (const member of members.splice(0)) await member.stop();
  for (const folder of folders.splice(0)) await removeDir(folder);
});

async function newFolder(): Promise<string> {
  const folder = await tempDir('data-directory');
  folders.push(folder);
  return folder;
}

/** Only Debian's own Java finds Debian's native library for Snappy by itself. */
const flags = [`-Djava.library.path=/usr/lib/${os.machine()}-linux-gnu/jni`];

async function start(
  kind: MemberKind,
  dataDir: string,
  config: MemberOptions['config'] = {},
): Promise<Member> {
  const member = await startMember(kind, {
    dataDir,
    config: { extendedTypesEnabled: true, ...config },
    ...(kind === 'apache' && { flags }),
  });
  members.push(member);
  return member;
}

function connect(member: Member, sessionTimeoutMs = 30_000): ZooKeeperClient {
  const client = connectTo(member.port, {
    sessionTimeoutMs,
    credentials: [{ scheme: 'digest', auth: Buffer.from('ann:pw') }],
  });
  clients.push(client);
  return client;
}

const annAcl: Acl[] = [
  { perms: 31, scheme: 'auth', id: '' },
  { perms: 1, scheme: 'world', id: 'anyone' },
];

/** Writes one of everything to the log: znode types, versions, ACLs, failures, a multi, deletions. */
async function writeOfEverything(client: ZooKeeperClient): Promise<void> {
  await client.create('/a', Buffer.from('one'), openAcl, 'persistent');
  await client.setData('/a', Buffer.from('two'), 0);
  await client.create('/box', null, openAcl, 'container');
  await client.create('/box/kept', null, openAcl, 'persistent');
  await client.setData('/a', null, 1);
  await client.create('/a/empty', Buffer.alloc(0), openAcl, 'persistent');
  await client.create('/a/null', null, annAcl, 'persistent');
  await client.create('/a/ünï-中', Buffer.alloc(70_000, 0x7a), openAcl, 'persistent');
  await client.setACL('/a/empty', annAcl, 0);
  for (let index = 0; index < 5; index += 1) {
    await client.create('/a/s-', Buffer.from(`${index}`), openAcl, 'persistentSequential');
    await client.create('/a/e-', Buffer.from(`${index}`), openAcl, 'ephemeralSequential');
  }
  await client.create('/a/ttl', Buffer.from('t'), openAcl, 'persistentWithTtl', 86_400_000);
  await client.create('/a/ttl/s-', null, openAcl, 'persistentSequentialWithTtl', 2 ** 40 - 1);
  await client.create('/a/box', Buffer.from('b'), openAcl, 'container');
  await client.create('/a/box/kid', null, openAcl, 'persistent');
  await client.delete('/a/s-0000000003', -1);
  await expect(client.delete('/a', -1)).rejects.toThrow('NOTEMPTY');
  await expect(client.setData('/a', Buffer.from('x'), 99)).rejects.toThrow('BADVERSION');
  await client.multi([
    { op: 'create', path: '/m', data: Buffer.from('m'), acl: openAcl as Acl[], flags: 0 },
    { op: 'setData', path: '/m', data: Buffer.from('n'), version: 0 },
    { op: 'check', path: '/m', version: 1 },
    { op: 'create', path: '/m/kid', data: null, acl: openAcl as Acl[], flags: 0 },
    { op: 'delete', path: '/a/s-0000000005', version: -1 },
  ]);
  const refused = client.multi([
    { op: 'create', path: '/never', data: null, acl: openAcl as Acl[], flags: 0 },
    { op: 'check', path: '/m', version: 99 },
  ]);
  await expect(refused).rejects.toThrow('BADVERSION');
  for (let index = 0; index < 60; index += 1) {
    await client.create(`/a/n${index}`, Buffer.from(`value ${index}`), openAcl, 'persistent');
  }
}

/** Every znode with its data, ACL and whole Stat, one line each. */
async function dumpTree(client: ZooKeeperClient, root = '/'): Promise<string[]> {
  const { children } = (await client.getChildren(root)).value;
  const { data, stat } = (await client.getData(root)).value;
  const { acl } = (await client.getACL(root)).value;
  const shown = JSON.stringify(
    { root, data: data?.toString('base64') ?? null, stat, acl },
    (_key, value: unknown) => (typeof value === 'bigint' ? formatSessionId(value) : value),
  );
  const lines = [shown];
  for (const child of [...children].sort()) {
    lines.push(...(await dumpTree(client, root === '/' ? `/${child}` : `${root}/${child}`)));
  }
  return lines;
}

/** Checks that `zoodeck open` loads the folder with every znode, and also its newest snapshot alone under another name. */
async function expectOpens(dataDir: string, written: readonly string[]): Promise<void> {
  const source = (await findSource(dataDir)) as ServerFiles;
  const { database, facts } = await loadSource(source);
  expect(facts).toMatchObject({ znodes: written.length, sessions: 1, ephemerals: 5 });
  // The kill may have truncated a snapshot.
  expect(facts.notes.filter(({ kind }) => kind !== 'snapshotSkipped')).toEqual([]);
  for (const { root: znode, data, stat, acl } of written.map((line) => JSON.parse(line))) {
    const image = imageAt(database.tree, znode)!;
    expect([image.data?.toString('base64') ?? null, image.acl], znode).toEqual([data, acl]);
    expect([image.stat.version, formatSessionId(image.stat.mzxid)], znode).toEqual([
      stat.version,
      stat.mzxid,
    ]);
  }
  const renamed = path.join(await newFolder(), 'renamed');
  fs.copyFileSync(source.snapshots.find((file) => path.basename(file.path) === facts.file)!.path, renamed);
  const alone = await loadSource(await findSource(renamed));
  expect(alone.facts.notes.filter(isDamage)).toEqual([]);
}

/** Apache can write a snapshot whose digest is one transaction behind its tree, and then counts that as a mismatch. */
async function mismatchesOfApache(dataDir: string, config: MemberOptions['config']): Promise<number> {
  const copy = await newFolder();
  fs.cpSync(dataDir, copy, { recursive: true });
  const logDir = config?.dataLogDir;
  const apart: MemberOptions['config'] =
    typeof logDir === 'string' ? { dataLogDir: logDir.replace(dataDir, copy) } : {};
  const member = await start('apache', copy, { ...config, ...apart });
  const count = Number((await mntr(member.port)).get('digest_mismatches_count'));
  await member.kill();
  return count;
}

const others: Record<MemberKind, MemberKind> = { apache: 'zoodeck', zoodeck: 'apache' };
/** Folder layouts: a name, the settings, and an optional subfolder for the logs. */
const shapes: readonly (readonly [string, NonNullable<MemberOptions['config']>, string?])[] = [
  ['a log alone', {}],
  ['snapshots and logs', { snapCount: 20 }],
  ['gzip snapshots', { snapCount: 20, 'snapshot.compression.method': 'gz' }],
  ['logs in a folder of their own', { snapCount: 20, preAllocSize: 64 }, 'logs'],
  ['snappy snapshots', { snapCount: 20, 'snapshot.compression.method': 'snappy' }],
];

for (const writer of ['zoodeck', 'apache'] as const) {
  for (const [shape, settings, logFolder] of shapes) {
    test(`data that ${writer} wrote (${shape}) opens unchanged in ${others[writer]}, and back again`, async () => {
      const dataDir = await newFolder();
      const apart: MemberOptions['config'] =
        logFolder === undefined ? {} : { dataLogDir: path.join(dataDir, logFolder) };
      const config = { ...settings, ...apart };
      const first = await start(writer, dataDir, config);
      const client = connect(first);
      await writeOfEverything(client);
      const written = await dumpTree(client);
      // Killed, so that the session and its ephemerals are still there for the next server.
      await first.kill();
      client.close();
      await expectOpens(dataDir, written);
      const untouched = writer === 'apache' ? await mismatchesOfApache(dataDir, config) : 0;

      const second = await start(others[writer], dataDir, config);
      const reader = connect(second);
      expect(await dumpTree(reader)).toEqual(written);
      expect((await mntr(second.port)).get('digest_mismatches_count')).toBe('0');
      await reader.create('/second', Buffer.from(others[writer]), annAcl, 'persistent');
      await reader.setData('/m', Buffer.from('again'), -1);
      const rewritten = await dumpTree(reader);
      await second.halt();
      reader.close();

      const third = await start(writer, dataDir, config);
      const last = connect(third);
      expect(await dumpTree(last)).toEqual(rewritten);
      // The count is 0 again if the second server has written a newer snapshot.
      expect([0, untouched]).toContain(Number((await mntr(third.port)).get('digest_mismatches_count')));
    });
  }
}

test('without extended types, refuses to start on a folder with TTL znodes and leaves it intact', async () => {
  const dataDir = await newFolder();
  const member = await start('zoodeck', dataDir);
  await writeOfEverything(connect(member));
  await member.halt();
  const refused = start('zoodeck', dataDir, { extendedTypesEnabled: false });
  await expect(refused).rejects.toThrow(/holds 2 TTL znodes .*extendedTypesEnabled=true/);
  await member.restart();
  expect((await connect(member).exists('/a/ttl')).value).not.toBeNull();
});

const zkData = (...args: string[]): Promise<string> => runToEnd(path.join(root, 'server/bin/zkData'), args);

/** Removes the lines that only a JVM prints. */
const withoutNoise = (text: string): string[] =>
  text.split('\n').filter((line) => line !== '' && !/^(SLF4J|log4j|WARNING)/.test(line));

/** Removes multi entries, because Apache prints their parts as raw bytes and zkData decodes them. */
function withoutMultis(text: string): string[] {
  const entries = withoutNoise(text)
    .join('\n')
    .split(/\n(?=\d+\/\d+\/\d\d, |EOF)/);
  return entries.filter((entry) => !/ zxid 0x[0-9a-f]+ multi /.test(entry));
}

test('SnapshotFormatter and TxnLogToolkit read our files, and zkData prints the same output', async () => {
  const dataDir = await newFolder();
  const member = await start('zoodeck', dataDir, { snapCount: 40 });
  const client = connect(member);
  await writeOfEverything(client);
  await member.halt();
  const folder = path.join(dataDir, 'version-2');
  const names = fs.readdirSync(folder);
  const snapshots = names.filter((name) => name.startsWith('snapshot.'));
  const logs = names.filter((name) => name.startsWith('log.'));
  expect(snapshots.length).toBeGreaterThan(1);
  const java = (tool: string, file: string): Promise<string> =>
    runToEnd(...apacheToolCommand(`org.apache.zookeeper.server.${tool}`, [path.join(folder, file)]));
  const newest = snapshots.sort((a, b) => parseInt(a.slice(9), 16) - parseInt(b.slice(9), 16)).at(-1)!;
  const formatted = await java('SnapshotFormatter', newest);
  expect(formatted).toContain('\n/a/s-0000000007\n');
  expect(formatted).toMatch(/Session Details \(sid, timeout, ephemeralCount\):\n0x[0-9a-f]+, 30000, /);
  expect(formatted).toMatch(/Last zxid: 0x[0-9a-f]+/);
  // Apache traverses its tree in a different order.
  const nodesOf = (text: string): string[] => withoutNoise(text).join('\n').split('----\n').sort();
  expect(nodesOf(await zkData('snapshot', path.join(folder, newest)))).toEqual(nodesOf(formatted));
  expect(await zkData('verify', dataDir)).toMatch(/: errors 0, warnings 0\n$/);
  for (const log of logs) {
    const listed = await java('persistence.TxnLogToolkit', log);
    expect(listed).toMatch(/EOF reached after \d+ txns\./);
    expect(listed).not.toMatch(/CRC ERROR/);
    const ours = await zkData('log', path.join(folder, log));
    // Java 25 puts a narrow space before AM and PM. zkData keeps the plain one of Java 17, which scripts split at.
    expect(withoutMultis(ours)).toEqual(withoutMultis(listed.replace(/\u202f(?=[AP]M )/g, ' ')));
  }
});
