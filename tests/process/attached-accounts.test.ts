import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { accountMigrations } from '@/lib/access/accounts/database';
import { AccountHistory, readOnlyUri, withAttached } from '@/lib/launch/archive/account-history';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { removeDir, tempDir } from '../support/temp';

function openFiles(): string[] {
  const links = fs.readdirSync('/proc/self/fd').map((fd) => `/proc/self/fd/${fd}`);
  return links.filter((link) => fs.existsSync(link)).map((link) => fs.readlinkSync(link));
}

test('a restore closes the accounts that it has read, because Windows cannot rename an open file', async () => {
  const home = fs.realpathSync(await tempDir('attached'));
  onTestFinished(() => removeDir(home));
  const file = path.join(home, 'access.db');
  const created = connectDatabase(file);
  created.exec(accountMigrations.join(';'));
  created.close();
  withAttached({ replaced: readOnlyUri(file) }, (db) => {
    expect(new AccountHistory(db, 'replaced').users.size).toBe(0);
    expect(openFiles()).toContain(file);
  });
  expect(openFiles()).not.toContain(file);
});
