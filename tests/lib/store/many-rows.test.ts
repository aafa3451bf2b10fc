import { expect, test } from 'vitest';
import { connectDatabase } from '@/lib/store/sqlite/driver';
import { prepareForRows } from '@/lib/store/sqlite/many-rows';

test('stores any number of rows in order, each with the shared parameters', () => {
  const db = connectDatabase(':memory:');
  db.exec('CREATE TABLE rows (shared, number, value)');
  const insert = prepareForRows(db, 'INSERT INTO rows SELECT ?, * FROM (VALUES (?, ?))');
  const values = [null, 'VALUES (?)', 2 ** 52 + 1, Buffer.from([0, 255]), Buffer.alloc(0)];
  for (const count of [0, 1, 7, 8, 9, 63, 64, 65, 137]) {
    const rows = Array.from({ length: count }, (_, at) => [at, values[at % values.length]]);
    insert(rows, `of ${count}`);
    const stored = db.prepare('SELECT * FROM rows ORDER BY rowid').raw().all();
    expect(stored).toEqual(rows.map((row) => [`of ${count}`, ...row]));
    db.exec('DELETE FROM rows');
  }
  db.close();
});
