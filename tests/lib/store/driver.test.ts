import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isDiskFailure } from '@/lib/store/sqlite/disk-failure';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { checkIntegrity } from '@/lib/store/sqlite/integrity';
import { openDatabase } from '@/lib/store/sqlite/open';
import { removeDir, tempDir } from '../../support/temp';

const { DatabaseSync } = process.getBuiltinModule('node:sqlite');

let folder: string;
let file: string;
let db: Db;
beforeEach(async () => {
  folder = await tempDir('driver');
  file = path.join(folder, 'a.db');
  db = openDatabase(file, [
    "CREATE TABLE rows (id INTEGER PRIMARY KEY, value); INSERT INTO rows VALUES (1, 'a'), (2, 'b')",
  ]);
});
afterEach(async () => {
  db.close();
  await removeDir(folder);
});

function failureOf(work: () => unknown): { code: unknown; isDisk: boolean } | null {
  try {
    work();
    return null;
  } catch (error) {
    return { code: (error as NodeJS.ErrnoException).code, isDisk: isDiskFailure(error) };
  }
}

const methods: Record<string, (db: Db, sql: string) => unknown> = {
  exec: (on, sql) => on.exec(sql),
  run: (on, sql) => on.prepare(sql).run(),
  get: (on, sql) => on.prepare(sql).get(),
  all: (on, sql) => on.prepare(sql).all(),
  iterate: (on, sql) => [...on.prepare(sql).iterate()],
};

test.each(Object.entries(methods))(
  '%s names a constraint, a lock, a read-only file and a full one',
  (_name, call) => {
    const insert = 'INSERT INTO rows VALUES (3, zeroblob(100000))';
    using other = connectDatabase(file);
    using reader = connectDatabase(`${pathToFileURL(file).href}?mode=ro`);
    expect(failureOf(() => call(db, 'INSERT INTO rows VALUES (1, 1)'))).toEqual({
      code: 'SQLITE_CONSTRAINT',
      isDisk: false,
    });
    expect(db.transaction(() => failureOf(() => call(other, insert))).immediate()).toEqual({
      code: 'SQLITE_BUSY',
      isDisk: false,
    });
    expect(failureOf(() => call(reader, insert))).toEqual({ code: 'SQLITE_READONLY', isDisk: true });
    db.exec('PRAGMA max_page_count = 1');
    expect(failureOf(() => call(db, insert))).toEqual({ code: 'SQLITE_FULL', isDisk: true });
  },
);

test('names a file that cannot be opened', () => {
  expect(failureOf(() => connectDatabase(path.join(folder, 'missing', 'a.db')))?.code).toBe(
    'SQLITE_CANTOPEN',
  );
});

test.each([
  ['SQLITE_NOTADB', 0],
  ['SQLITE_CORRUPT', 4_096],
])('names the damage %s', (code, offset) => {
  db.close();
  expect(checkIntegrity(file)).toBe('sound');
  fs.writeFileSync(file, fs.readFileSync(file).fill(7, offset, offset + 100));
  using damaged = connectDatabase(file);
  expect(failureOf(() => damaged.prepare('SELECT * FROM rows').all())).toEqual({ code, isDisk: false });
  expect(checkIntegrity(file)).toBe('damaged');
});

test('returns every number that it has stored, and never rounds an integer', () => {
  db.prepare('INSERT INTO rows VALUES (?, ?)').run(2 ** 60, Buffer.from([7]));
  const select = 'SELECT id, value FROM rows WHERE id > 2';
  expect(db.prepare(select).get()).toEqual({ id: 2 ** 60, value: Uint8Array.of(7) });
  expect(db.prepare(select).raw().all()).toEqual([[2 ** 60, Uint8Array.of(7)]]);
  expect(() => db.prepare('SELECT max(id) + 1 FROM rows').get()).toThrow('1152921504606846977');
});

test('keeps an empty value apart from a missing one', () => {
  const echo = db.prepare('SELECT ?, ?, ?').raw();
  expect(echo.get(Buffer.alloc(0), '', null)).toEqual([new Uint8Array(0), '', null]);
});

test('two users of the same SQL do not disturb each other', () => {
  const sql = 'SELECT id FROM rows';
  const raw = db.prepare(sql).raw();
  const plain = db.prepare(sql);
  const seen = Array.from(plain.iterate(), (row) => [row, raw.get(), plain.get()]);
  expect(seen).toEqual([
    [{ id: 1 }, [1], { id: 1 }],
    [{ id: 2 }, [1], { id: 1 }],
  ]);
});

test('compiles a statement once', () => {
  using compile = vi.spyOn(DatabaseSync.prototype, 'prepare');
  const values = [1, 2].map((id) => db.prepare('SELECT value FROM rows WHERE id = ?').raw().get(id));
  expect([values, compile.mock.calls.length]).toEqual([[['a'], ['b']], 1]);
});

test('a loop that ends early does not hold the log back', () => {
  const [first] = db.prepare('SELECT id FROM rows').iterate();
  expect(first).toEqual({ id: 1 });
  expect(db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').get()).toMatchObject({ busy: 0, log: 0 });
});

test('closing releases the file although a statement is in use, and may be repeated', () => {
  db.prepare('SELECT id FROM rows').iterate().next();
  db.close();
  db.close();
  expect([db.open, db.inTransaction, fs.readdirSync(folder)]).toEqual([false, false, ['a.db']]);
});
