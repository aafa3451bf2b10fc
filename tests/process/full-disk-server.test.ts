import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import { MixedEnsemble, type EnsembleMember } from '../support/ensemble-members';
import { root, startMember } from '../support/member';
import { mountSmallDisk, type SmallDisk } from '../support/small-disk';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/** A server that starts on a volume which old snapshots and logs have filled. */

type Lines = Record<string, string | number | boolean>;

const purging = { 'autopurge.purgeInterval': 24 };
const value = Buffer.alloc(8_000, 'v');
let home: string;
let volume: string;
let disk: SmallDisk;
let ensemble: MixedEnsemble;
let member: EnsembleMember;

beforeEach(async () => {
  home = await tempDir('full-disk-server');
  volume = path.join(home, 'data1');
  disk = mountSmallDisk(volume, 8);
});
afterEach(async () => {
  await zkServer('stop');
  await ensemble.stop();
  disk.unmount();
  await removeDir(home);
});

async function zkServer(command: string): Promise<{ code: number | string; output: string }> {
  const child = startChild(path.join(root, 'server/bin/zkServer'), [command, member.configFile]);
  return { code: await child.exited, output: child.output() };
}

const files = (): string[] => fs.readdirSync(volume, { recursive: true, encoding: 'utf8' }).sort();
const snapshots = (): string[] => files().filter((name) => name.includes('/snapshot.'));

/** Runs the server until it has old files. It has no autopurge yet. */
async function age(config: Lines = {}): Promise<void> {
  const usual = { snapCount: 4, preAllocSize: 64 };
  ensemble = await MixedEnsemble.start({ kinds: ['zoodeck'], home, config: { ...usual, ...config } });
  member = ensemble.member(1);
  const client = connectTo(member.port);
  await until('it answers', () => client.exists('/'));
  await client.create('/value', value, openAcl, 'persistent');
  await until('there are old files', async () => {
    await client.setData('/value', value, -1);
    return snapshots().length > 8 || undefined;
  });
  await client.close();
}

function configure(lines: Lines): void {
  for (const [key, one] of Object.entries(lines)) fs.appendFileSync(member.configFile, `${key}=${one}\n`);
}

async function expectServing(): Promise<void> {
  const client = ensemble.client();
  await until('it answers', () => client.exists('/'));
  expect((await client.getData('/value')).value.data).toEqual(value);
  await client.create('/after', value, openAcl, 'persistent');
}

test.each<[string, () => Lines, 'fill' | 'fillInodes']>([
  ['a standalone server', () => ({}), 'fill'],
  ['a member with its epoch files', () => ({ standaloneEnabled: false }), 'fill'],
  ['a server with a separate dataLogDir', () => ({ dataLogDir: path.join(volume, 'logs') }), 'fill'],
  ['a server without free inodes', () => ({}), 'fillInodes'],
])('%s purges before it writes its lock and audit log', async (_what, config, fill) => {
  await age(config());
  await member.kill();
  configure({ ...purging, 'audit.enable': true });
  disk[fill]();
  member.restart();
  await member.serving();
  await expectServing();
});

test.each(['fill', 'fillInodes'] as const)(
  'zkServer start purges before its own files (%s)',
  async (fill) => {
    await age();
    await member.kill();
    configure(purging);
    disk[fill]();
    expect(await zkServer('start')).toEqual({ code: 0, output: expect.stringContaining('STARTED') });
    await expectServing();
    expect(fs.readFileSync(path.join(volume, 'zkServer.out'), 'utf8')).toContain('Removing file: ');
  },
);

test.each(['start', 'start-foreground'])('a failed %s leaves no file behind', async (command) => {
  await age();
  await member.halt();
  disk.fill();
  const before = files();
  const { code, output } = await zkServer(command);
  expect([code, output]).toEqual([command === 'start' ? 1 : 3, expect.stringContaining('the disk is full')]);
  expect(files()).toEqual(before);
});

test('a member that has room only for its lock leaves no file behind', async () => {
  await age();
  await member.halt();
  configure({ standaloneEnabled: false });
  disk.fill();
  const filler = path.join(volume, 'fill');
  fs.truncateSync(filler, fs.statSync(filler).size - 4_096);
  const before = files();
  expect((await zkServer('start-foreground')).output).toMatch(/currentEpoch failed: the disk is full/);
  expect(files()).toEqual(before);
});

test.each(['start', 'start-foreground'])('%s purges nothing of a running server', async (command) => {
  await age();
  configure(purging);
  const before = snapshots();
  expect((await zkServer(command)).output).toContain('is in use by another running server');
  expect(snapshots()).toEqual(expect.arrayContaining(before));
});

test.each(['start', 'start-foreground'])('%s purges nothing of a running Apache server', async (command) => {
  await age();
  await member.halt();
  const apache = await startMember('apache', {
    dataDir: volume,
    port: member.port,
    config: { preAllocSize: 64 },
  });
  onTestFinished(() => apache.stop());
  configure(purging);
  const before = snapshots();
  expect((await zkServer(command)).output).toContain(
    `is in use by another running server: Apache ZooKeeper (process ${apache.child.pid})`,
  );
  expect(snapshots()).toEqual(expect.arrayContaining(before));
  await apache.halt();
});

test('a start purges nothing if a running Apache server has only the same dataLogDir', async () => {
  const dataLogDir = path.join(volume, 'logs');
  await age({ dataLogDir });
  await member.halt();
  const dataDir = path.join(home, 'apache');
  fs.cpSync(path.join(volume, 'version-2'), path.join(dataDir, 'version-2'), { recursive: true });
  const apache = await startMember('apache', {
    dataDir,
    port: member.port,
    config: { dataLogDir, preAllocSize: 64 },
  });
  onTestFinished(() => apache.stop());
  configure(purging);
  const logs = (): string[] => files().filter((name) => name.includes('/log.'));
  const before = logs();
  expect(before.length).toBeGreaterThan(4);
  expect((await zkServer('start')).output).toContain(
    `${dataLogDir}/version-2 is in use by another running server`,
  );
  expect(logs()).toEqual(before);
  await apache.halt();
});

test.each(['fill', 'fillInodes'] as const)(
  'zkServer start reports a full disk as an error line (%s)',
  async (fill) => {
    await age();
    await member.halt();
    disk[fill]();
    expect((await zkServer('start')).output).toMatch(
      /FAILED[^]*^\S+Z ERROR .*No space left on device.*the disk is full/m,
    );
  },
);
