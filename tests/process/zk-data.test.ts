import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runZkData, writeBigDirectory } from '../support/big-log';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** server/bin/zkData as a process: exit codes, pipes that close early, and memory use on a long log. */

const script = path.join(root, 'server/bin/zkData');
const bytes = 96 << 20;
let folder: string;
let small: string;
let entries: number;

beforeAll(async () => {
  folder = await tempDir('big-log');
  small = await tempDir('small-log');
  entries = await writeBigDirectory(folder, bytes);
  await writeBigDirectory(small, 1);
});
afterAll(async () => {
  await removeDir(folder);
  await removeDir(small);
});

test('verifies and prints a log far larger than the heap with the memory use of a short one', async () => {
  const heapMb = 32;
  for (const command of [['verify'], ['verify', '--checksums-only'], ['log', '--json']]) {
    const short = await runZkData([...command, small], heapMb);
    const long = await runZkData([...command, folder], heapMb);
    expect(long.code, long.output).toBe(0);
    // Uncollected garbage varies between runs. A log kept in memory would need three times this margin.
    expect(long.peakMiB, command.join(' ')).toBeLessThan(short.peakMiB + 32);
    if (command[0] === 'verify')
      expect(long.output).toMatch(
        new RegExp(`^snapshots 1, logs 1, transactions ${entries} up to 0x.*errors 0`),
      );
    else expect(long.output).toContain(`"zxid":"0x${entries.toString(16)}"`);
  }
});

test('exits with 0 if OK, 1 on a finding and 2 on a usage error, and tolerates a closed pipe', () => {
  const run = (...args: string[]) => {
    const { status, stdout, stderr } = spawnSync(script, args, { encoding: 'utf8' });
    return [status, stdout, stderr];
  };
  expect(run('verify', small)[0]).toBe(0);
  expect(run('verify', '/nowhere')).toEqual([2, '', '/nowhere does not exist.\n']);
  expect(run('purge', small)[0]).toBe(2);
  expect(run('purge', '-n', '2', small)[2]).toContain('It must be a number of snapshots, 3 or more.');
  expect(run('nonsense')[0]).toBe(2);
  // The error must not repeat the value, which may be a password.
  const auth = run('backup', '--server', '127.0.0.1:1', '--folder', small, '--auth', 'hunter2');
  expect(auth).toEqual([2, '', '--auth must be scheme:auth, such as digest:user:password.\n']);
  expect(run('--help')[1]).toMatch(/log .*\n[^]*snapshot .*\n[^]*verify .*\n[^]*compare .*\n[^]*purge /);
  expect(run('compare', small, small)[0]).toBe(0);
  expect(run('compare', small, folder)[0]).toBe(1);
  const shell = `set -o pipefail; "${script}" log "${folder}" | head -n 2`;
  const shown = execFileSync('bash', ['-c', shell], { encoding: 'utf8' });
  expect(shown.split('\n')[1]).toMatch(/ zxid 0x1 create \/a,,\[31,s\{'world,'anyone\}$/);
});

test('compare refuses a file that is not UTF-8 until --encoding names its encoding', () => {
  const gbk = path.join(small, 'gbk.properties');
  const marked = path.join(small, 'marked.properties');
  writeFileSync(gbk, 'a=1\ncity=\xb1\xb1\xbe\xa9\n', 'latin1');
  writeFileSync(marked, '\ufeffa=1\ncity=北京\n');
  const run = (...args: string[]) =>
    spawnSync(script, ['compare', gbk, marked, ...args], { encoding: 'utf8' });
  expect(run()).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/line 2: it is not UTF-8 text; set --encoding/),
  });
  expect(run('--encoding', 'GBK').status).toBe(0);
  expect(run('--encoding', 'ansi')).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/Use one of utf-8, gbk/),
  });
});

test('compare reads the values of each side as --value-encoding says', () => {
  const bytes = path.join(small, 'bytes.yaml');
  const text = path.join(small, 'text.yaml');
  writeFileSync(bytes, 'city: !!binary sbG+qQ==\n');
  writeFileSync(text, 'city: 北京\n');
  const statusWith = (...args: string[]) => spawnSync(script, ['compare', bytes, text, ...args]).status;
  const given = ['gbk,utf-8', 'big5,utf-8', 'gbk,gbk', 'gbk'];
  expect([statusWith(), ...given.map((one) => statusWith('--value-encoding', one))]).toEqual([1, 0, 1, 2, 2]);
});
