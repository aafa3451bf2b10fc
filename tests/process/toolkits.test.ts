import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openAcl } from '@/lib/protocol/data';
import { startChild } from '../support/child';
import { connectTo } from '../support/connect';
import { root, zooCfg } from '../support/member';
import { freePort } from '../support/ports';
import { removeDir, tempDir } from '../support/temp';
import { until } from '../support/wait';

/**
 * Runs our versions of the scripts that Apache ships with zkServer.sh, with Apache's flags, on the folders of a server
 * that they initialized.
 */

let home: string;

function run(name: string, args: string[], input = '') {
  const env = { ...process.env, ZOOCFGDIR: home };
  const { status, stdout, stderr } = spawnSync(path.join(root, 'server/bin', name), args, {
    cwd: home,
    env,
    input,
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

const files = (folder: string, kind: string): string[] => {
  const all = fs.readdirSync(path.join(home, folder, 'version-2'));
  return all.filter((name) => name.startsWith(`${kind}.`)).map((name) => `${folder}/version-2/${name}`);
};
const newest = (names: string[]): string =>
  names
    .sort((one, other) => parseInt(one.split('.').at(-1)!, 16) - parseInt(other.split('.').at(-1)!, 16))
    .at(-1)!;

beforeAll(async () => {
  home = await tempDir('toolkits');
  const port = await freePort();
  const dataDir = path.join(home, 'data');
  const dataLogDir = path.join(home, 'log');
  const config = { dataDir, dataLogDir, clientPort: port, clientPortAddress: '127.0.0.1', snapCount: 4 };
  fs.writeFileSync(path.join(home, 'zoo.cfg'), zooCfg({ ...config, 'db.autocreate': false }));
  expect(run('zkServer-initialize.sh', ['--myid=300'])).toMatchObject({ status: 1 });
  expect(run('zkServer-initialize.sh', ['--myid', '7'])).toMatchObject({
    status: 0,
    stdout: 'Using myid of 7\n',
  });
  const server = startChild(path.join(root, 'server/bin/zkServer.sh'), ['start-foreground'], {
    cwd: home,
    env: { ZOOCFGDIR: home },
  });
  await until('it serves', () => server.output().includes('Serving clients') || undefined);
  expect(run('zkServer-initialize.sh', ['--force'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('is in use by another running server'),
  });
  const client = connectTo(port);
  for (const name of ['/a', '/a/b', '/a/b/c', '/d'])
    await client.create(name, Buffer.from(name), openAcl, 'persistent');
  for (let index = 0; index < 24; index += 1) await client.setData('/d', Buffer.from('12'), -1);
  client.close();
  await server.stop();
});
afterAll(() => removeDir(home));

test('zkSnapShotToolkit.sh prints a snapshot, and its sizes in ncdu’s JSON format', () => {
  const snapshot = newest(files('data', 'snapshot'));
  expect(run('zkSnapShotToolkit.sh', [snapshot]).stdout).toMatch(/^ZNode Details \(count=\d+\):\n----\n\/\n/);
  const sizes = JSON.parse(run('zkSnapShotToolkit.sh', ['-json', snapshot]).stdout) as unknown[];
  const node = (name: string, asize: number) => expect.objectContaining({ name, asize });
  expect(sizes.slice(0, 2)).toEqual([1, 0]);
  expect(sizes[3]).toEqual([
    node('/', 0),
    [node('zookeeper', 0), node('quota', 0), node('config', 0)],
    [node('a', 2), [node('b', 4), node('c', 6)]],
    node('d', 2),
  ]);
  expect(run('zkSnapShotToolkit.sh', ['-d', '-json', snapshot])).toMatchObject({ status: 2 });
  expect(run('zkSnapshotRecursiveSummaryToolkit.sh', [snapshot, '/a', '0']).stdout).toBe(
    ' /a\n   children: 2\n   data: 12\n-- /a/b\n--   children: 1\n--   data: 10\n',
  );
});

test('zkTxnLogToolkit.sh prints a log, repairs its checksums on confirmation, and truncates it', () => {
  const log = newest(files('log', 'log').filter((name) => fs.statSync(path.join(home, name)).size > 0));
  const first = /zxid (0x[0-9a-f]+) /.exec(run('zkTxnLogToolkit.sh', ['-d', log]).stdout)![1]!;
  expect(run('zkTxnLogToolkit.sh', ['-c', log, '-z', first])).toMatchObject({ status: 0 });
  expect(run('zkTxnLogToolkit.sh', [`${log}.chopped${BigInt(first)}`]).stdout).toContain('after 1 txns');
  const bytes = fs.readFileSync(path.join(home, log));
  bytes[16] = bytes[16]! ^ 1;
  fs.writeFileSync(path.join(home, 'broken'), bytes);
  expect(run('zkTxnLogToolkit.sh', ['broken'])).toMatchObject({ status: 1 });
  expect(run('zkTxnLogToolkit.sh', ['-r', 'broken'], 'no\n').stderr).toBe('Recovery aborted.\n');
  expect(fs.existsSync(path.join(home, 'broken.fixed'))).toBe(false);
  expect(run('zkTxnLogToolkit.sh', ['-r', 'broken'], 'Yes\n')).toMatchObject({ status: 0 });
  expect(run('zkTxnLogToolkit.sh', ['broken.fixed'])).toMatchObject({ status: 0 });
  expect(run('zkTxnLogToolkit.sh', ['-ry', 'broken'])).toMatchObject({ status: 1 });
  expect(run('zkTxnLogToolkit.sh', [])).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('usage'),
  });
});

test('zkCleanup.sh keeps the requested number of snapshots in the folders from zoo.cfg', () => {
  expect(run('zkCleanup.sh', ['-n', '2'])).toMatchObject({ status: 1 });
  expect(files('data', 'snapshot').length).toBeGreaterThan(3);
  expect(run('zkCleanup.sh', ['-n', '3'])).toMatchObject({ status: 0 });
  expect(files('data', 'snapshot')).toHaveLength(3);
  expect(run('zkCleanup.sh', ['log', 'data', '-n', '3']).stdout).toBe('There is nothing to remove.\n');
});
