import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

/** Checks the units in server/deploy/systemd in a root that has only systemd's own units and the two programs. */

const units = ['zoodeck.service', 'zoodeck-server.service'];
let system: string;

beforeAll(async () => {
  system = await tempDir('systemd');
  cpSync('/usr/lib/systemd/system', path.join(system, 'usr/lib/systemd/system'), { recursive: true });
  cpSync(path.join(root, 'server/deploy/systemd'), path.join(system, 'etc/systemd/system'), {
    recursive: true,
  });
  mkdirSync(path.join(system, 'usr/local/bin'), { recursive: true });
  for (const program of ['zoodeck', 'zkServer'])
    writeFileSync(path.join(system, 'usr/local/bin', program), '#!/bin/sh\n', { mode: 0o755 });
});

afterAll(() => removeDir(system));

const analyze = (...args: readonly string[]) => {
  const { status, stdout, stderr } = spawnSync('systemd-analyze', [`--root=${system}`, ...args], {
    encoding: 'utf8',
  });
  return { status, output: stdout + stderr };
};

test('systemd-analyze verify finds no errors in the units', () => {
  expect(analyze('verify', ...units)).toEqual({ status: 0, output: '' });
});

test.each(units)('%s has a low exposure score in systemd-analyze security', (unit) => {
  const { status, output } = analyze('security', '--offline=true', '--threshold=20', unit);
  expect(status, output).toBe(0);
});
