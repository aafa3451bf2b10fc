import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeBigDirectory } from '../support/big-log';
import { runToEnd } from '../support/child';
import { apacheToolCommand, root, useNewestApache } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

useNewestApache();

/**
 * Compares `zkData repair` and `zkData chop` with Apache's TxnLogToolkit and LogChopper. The output has the same bytes,
 * and Apache's tools can read it.
 */

let folder: string;
let log: string;
let bytes: Buffer;

const toolkit = (...args: string[]): Promise<string> =>
  runToEnd(...apacheToolCommand('org.apache.zookeeper.server.persistence.TxnLogToolkit', args));
const chopper = (...args: string[]): Promise<string> =>
  runToEnd(...apacheToolCommand('org.apache.zookeeper.server.util.LogChopper', args));

function zkData(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(path.join(root, 'server/bin/zkData'), args, {
    encoding: 'utf8',
  });
  return { status, stdout, stderr };
}

beforeAll(async () => {
  folder = await tempDir('log-copies');
  await writeBigDirectory(folder, 100_000);
  log = path.join(folder, 'version-2', 'log.1');
  bytes = fs.readFileSync(log);
});
afterAll(async () => {
  await removeDir(folder);
});

/** Writes a copy of the log to `name`, with one bit flipped in the payload of each given entry. */
function damaged(name: string, entries: readonly number[]): string {
  const copy = Buffer.from(bytes);
  let at = 16;
  for (let index = 0; at < copy.length; index += 1) {
    const length = copy.readInt32BE(at + 8);
    if (entries.includes(index)) copy[at + 12 + length - 2]! ^= 1;
    at += 12 + length + 1;
  }
  const file = path.join(folder, name);
  fs.writeFileSync(file, copy);
  return file;
}

test('a repaired log matches the output of TxnLogToolkit -r and has no CRC errors', async () => {
  const file = damaged('log.1', [3, 10]);
  const { status, stdout } = zkData('repair', file);
  expect(status).toBe(0);
  expect(stdout).toMatch(
    /transaction 0x4 at offset \d+ is repaired[^]*0xb at[^]*log\.1\.repaired: \d+ transactions, 2 checksums repaired/,
  );
  expect(fs.readFileSync(file).equals(bytes)).toBe(false);
  await toolkit('-r', '-y', file);
  const theirs = fs.readFileSync(`${file}.fixed`);
  const own = fs.readFileSync(`${file}.repaired`);
  expect(own.equals(theirs.subarray(0, own.length))).toBe(true);
  expect(theirs.subarray(own.length).every((byte) => byte === 0)).toBe(true);
  const shown = await toolkit(`${file}.repaired`);
  expect(shown).toMatch(/EOF reached after \d+ txns/);
  expect(shown).not.toMatch(/CRC ERROR/);
});

test('a chopped log matches the output of LogChopper and is readable by TxnLogToolkit', async () => {
  expect(zkData('chop', log, '0x2a', '--out', path.join(folder, 'own')).status).toBe(0);
  await chopper('42', log, path.join(folder, 'theirs'));
  const [own, theirs] = ['own', 'theirs'].map((name) => fs.readFileSync(path.join(folder, name)));
  expect(own!.equals(theirs!)).toBe(true);
  expect(await toolkit(path.join(folder, 'own'))).toContain('EOF reached after 42 txns');
});

test('writes nothing if the zxid is missing, the log is damaged or the output file exists', () => {
  const out = path.join(folder, 'not');
  const absent = zkData('chop', log, '0xfff', '--out', out);
  expect([absent.status, absent.stderr]).toEqual([
    1,
    `${log} holds no transaction 0xfff: nothing is written.\n`,
  ]);
  expect(zkData('chop', damaged('log.3', [3]), '0x9', '--out', out).stderr).toMatch(
    /checksum of transaction 0x4 at offset \d+ does not match/,
  );
  expect(fs.existsSync(out)).toBe(false);
  fs.writeFileSync(out, 'mine');
  expect(zkData('repair', log, '--out', out).status).toBe(2);
  expect(fs.readFileSync(out, 'utf8')).toBe('mine');
  expect(fs.readFileSync(log).equals(bytes)).toBe(true);
});

test('an in-place repair keeps the original under a name that servers ignore', () => {
  const file = damaged('log.2', [1]);
  const before = fs.readFileSync(file);
  expect(zkData('repair', '--in-place', file).status).toBe(0);
  expect(fs.readFileSync(path.join(folder, 'before-repaired.log.2')).equals(before)).toBe(true);
  expect(zkData('repair', file, '--out', path.join(folder, 'again')).stdout).toContain(
    ' 0 checksums repaired',
  );
  expect(fs.readdirSync(folder)).not.toContain('log.2.repaired');
});

test('a refused in-place repair leaves no copy, so it works once the obstacle is gone', () => {
  const file = damaged('log.5', [1]);
  const kept = path.join(folder, 'before-repaired.log.5');
  fs.writeFileSync(kept, 'mine');
  const before = fs.readdirSync(folder);
  expect(zkData('repair', '--in-place', file)).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('already exists'),
  });
  expect(fs.readdirSync(folder)).toEqual(before);
  fs.rmSync(kept);
  expect(zkData('repair', '--in-place', file).status).toBe(0);
});
