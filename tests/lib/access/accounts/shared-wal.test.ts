import { statSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { accountsFile, openAccounts } from '@/lib/access/accounts/database';
import { SharedWal, walBytesMax } from '@/lib/store/sqlite/shared-wal';
import { removeDir, tempDir } from '../../../support/temp';

let dir: string;
beforeEach(async () => void (dir = await tempDir('wal')));
afterEach(() => removeDir(dir));

test('checkpoints the accounts only when no other writer is active, and keeps the WAL small', () => {
  const file = accountsFile(dir);
  const ofConsole = openAccounts(dir);
  const ofCommand = openAccounts(dir);
  const wal = new SharedWal(ofConsole, file);
  const bytes = (suffix = '') => statSync(file + suffix).size;
  let rows = 0;
  const write = (db: typeof ofConsole) =>
    db.exec(
      `INSERT INTO users (name, password, groups, added) VALUES ('${++rows}', hex(zeroblob(250000)), '[]', 0)`,
    );

  const before = bytes();
  while (bytes('-wal') < 2 * walBytesMax) [ofConsole, ofCommand].forEach(write);
  expect(bytes()).toBe(before);

  ofCommand.exec('BEGIN IMMEDIATE');
  wal.limit();
  expect(bytes()).toBe(before);
  ofCommand.exec('COMMIT');

  wal.limit();
  expect(bytes()).toBeGreaterThan(walBytesMax);
  for (let round = 0; round < 30; round += 1) {
    write(round % 2 === 0 ? ofConsole : ofCommand);
    expect(bytes('-wal')).toBeLessThan(1.25 * walBytesMax);
    wal.limit();
  }
  expect(ofCommand.prepare('SELECT count(*) AS count FROM users').get()).toMatchObject({ count: rows });
  expect(ofCommand.prepare('PRAGMA integrity_check').all()).toEqual([{ integrity_check: 'ok' }]);
  [wal, ofConsole, ofCommand].forEach((one) => one.close());
});
