import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Audit } from '@/lib/access/accounts/audit';
import { openAccounts } from '@/lib/access/accounts/database';
import { root } from '../support/member';
import { removeDir, tempDir } from '../support/temp';

test('zoodeck audit verify exits with 1 if the log or a line is missing, or the --has id is not found', async () => {
  const dataDir = await tempDir('audit-verify');
  onTestFinished(() => removeDir(dataDir));
  const verify = (...more: string[]) => {
    const args = [path.join(root, 'lib/launch/start.mjs'), 'audit', 'verify', '--data', dataDir, ...more];
    const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    return [status, stdout];
  };
  expect(verify()).toEqual([1, '']);
  expect(readdirSync(dataDir)).toEqual([]);
  const db = openAccounts(dataDir);
  expect(verify()).toEqual([1, '']);
  const line = { who: null, from: null, cluster: null, path: null, reason: null, details: null } as const;
  const [, second] = [1, 2, 3].map(
    (at) => new Audit(db).note({ ...line, at, act: 'login', result: 'done' }).id,
  );
  expect(verify('--has', second!)).toEqual([0, '3 lines, none is missing.\n']);
  expect(verify('--has', '1-0')).toEqual([1, 'There is no line 1-0.\n']);
  db.exec('DROP TRIGGER auditCut; DELETE FROM audit WHERE seq = 2');
  db.close();
  expect(verify()).toEqual([1, expect.stringContaining('1 lines are missing after')]);
});
