import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { writeInSteps } from '@/lib/services/core/databases/steps';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { removeDir, tempDir } from '@/tests/support/temp';

test('steps that write wait while a reader keeps the write-ahead log from being emptied', async () => {
  const folder = await tempDir('steps');
  const file = path.join(folder, 'steps.db');
  const db = openDatabase(file, ['CREATE TABLE blobs (data BLOB)']);
  const reader = connectDatabase(file);
  onTestFinished(async () => {
    for (const one of [reader, db]) one.close();
    await removeDir(folder);
  });
  reader.exec('BEGIN');
  reader.prepare('SELECT * FROM blobs').all();
  const prepare = vi.spyOn(db, 'prepare');
  const checkpoints = (): number => prepare.mock.calls.filter(([sql]) => sql.includes('checkpoint')).length;
  let steps = 0;
  const writing = writeInSteps(db, () => {
    db.exec(`INSERT INTO blobs VALUES (zeroblob(${3 * 2 ** 20}))`);
    return ++steps < 6;
  });
  await vi.waitUntil(() => checkpoints() >= 2, { timeout: 30_000 });
  expect(steps).toBe(4);
  reader.exec('COMMIT');
  await writing;
  expect(steps).toBe(6);
});
