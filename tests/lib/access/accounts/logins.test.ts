import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { openAccounts } from '@/lib/access/accounts/database';
import { Logins } from '@/lib/access/accounts/logins';
import { removeDir, tempDir } from '../../../support/temp';

const dir = await tempDir('logins');
const db = openAccounts(dir);
const logins = new Logins(db);
afterAll(async () => {
  db.close();
  await removeDir(dir);
});
const ann = { name: 'ann', groups: ['sre'], way: 'oidc', facts: {}, address: null } as const;

test('stores an ID token encrypted and returns it only for its login ID', () => {
  const idToken = 'header.claims-of-ann.signature';
  const id = logins.begin({ ...ann, idToken });
  const other = logins.begin(ann);
  expect([logins.idToken(id), logins.idToken(other), logins.idToken('unknown')]).toEqual([
    idToken,
    null,
    null,
  ]);
  db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  const kept = readFileSync(path.join(dir, 'console', 'access.db'), 'latin1');
  expect(kept).toContain('ann');
  expect(kept).not.toContain('claims-of-ann');
});
