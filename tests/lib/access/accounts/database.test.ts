import { statSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { accountsFile, openAccounts } from '@/lib/access/accounts/database';
import { removeDir, tempDir } from '../../../support/temp';

let dir: string;
beforeEach(async () => void (dir = await tempDir('wal')));
afterEach(() => removeDir(dir));

test('the log stays small while the console and a command both write', () => {
  using ofConsole = openAccounts(dir);
  using ofCommand = openAccounts(dir);
  const insert =
    "INSERT INTO users (name, password, groups, added) VALUES (?, hex(zeroblob(250000)), '[]', 0)";
  for (let row = 0; row < 40; row += 1) {
    (row % 2 === 0 ? ofConsole : ofCommand).prepare(insert).run(`user ${row}`);
    expect(statSync(`${accountsFile(dir)}-wal`).size).toBeLessThan(5 * 2 ** 20);
  }
  expect(ofCommand.prepare('SELECT count(*) AS count FROM users').get()).toEqual({ count: 40 });
  expect(ofCommand.prepare('PRAGMA integrity_check').all()).toEqual([{ integrity_check: 'ok' }]);
});
