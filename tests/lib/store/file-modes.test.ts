import { chmodSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { openDatabase } from '@/lib/store/sqlite/open';
import { removeDir, tempDir } from '../../support/temp';

const migrations = ['CREATE TABLE secrets (value TEXT)'];
let folder: string;
let file: string;

beforeEach(async () => {
  folder = await tempDir('file-modes');
  file = path.join(folder, 'changes.db');
});
afterEach(() => removeDir(folder));

function modesWhileOpen(): Record<string, number> {
  const db = openDatabase(file, migrations);
  onTestFinished(() => db.close());
  db.exec(`INSERT INTO secrets VALUES ('password')`);
  return Object.fromEntries(
    readdirSync(folder).map((name) => [name, statSync(path.join(folder, name)).mode & 0o777]),
  );
}

test('only the owner can read a new database, its log and its shared memory', () => {
  expect(modesWhileOpen()).toEqual({ 'changes.db': 0o600, 'changes.db-wal': 0o600, 'changes.db-shm': 0o600 });
});

test('an existing database keeps its mode', () => {
  openDatabase(file, migrations).close();
  chmodSync(file, 0o640);
  expect(modesWhileOpen()['changes.db']).toBe(0o640);
});
