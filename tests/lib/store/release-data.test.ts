import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { connectDatabase, type Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { openReadOnly } from '@/lib/store/sqlite/read-only';
import { storedVersionOf } from '@/lib/store/sqlite/stored-version';
import { segmentMigrations } from '@/lib/data/history/segment';
import { schemas, tablesOf } from '../../aged/tables';
import { fixtureFolder } from '../../releases/fixture';
import { checksumsOf } from '../../support/checksums';
import { removeDir, tempDir } from '../../support/temp';

/** Opens the databases of each release. `api/releases` and `process/releases` use that data through a console. */

const migrationsByName: Readonly<Record<string, readonly string[]>> = {
  'changes.db': schemas.journal,
  'metrics.db': schemas.metrics,
  'access.db': schemas.accounts,
};
const migrationsOf = (file: string): readonly string[] =>
  migrationsByName[path.basename(file)] ?? segmentMigrations;

/** `VACUUM` writes every page to the log. The small cache adds the pages of a transaction that never commits. */
const killedWriter = `
  const { DatabaseSync } = require('node:sqlite');
  globalThis.kept = process.argv.slice(1).map((file) => {
    const db = new DatabaseSync(file);
    db.exec(\`PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 0; VACUUM;
      CREATE TABLE late (value); INSERT INTO late VALUES ('committed');
      PRAGMA cache_size = 1; BEGIN; INSERT INTO late VALUES (zeroblob(200000))\`);
    return db;
  });
  process.kill(process.pid, 'SIGKILL');`;

let folder: string;
beforeEach(async () => void (folder = await tempDir('release-data')));
afterEach(() => removeDir(folder));

function unpack(zip: string): string[] {
  const files = unzipSync(fs.readFileSync(path.join(fixtureFolder, zip)), {
    filter: ({ name }) => name.endsWith('.db'),
  });
  return Object.entries(files).map(([name, bytes]) => {
    const file = path.join(folder, path.basename(name));
    fs.writeFileSync(file, bytes);
    return file;
  });
}

type Tables = Record<string, unknown[]>;
const rowsIn = (db: Db): Tables =>
  Object.fromEntries(tablesOf(db).map((table) => [table, db.prepare(`SELECT * FROM ${table}`).raw().all()]));
const countsOf = (tables: Tables): Record<string, number> =>
  Object.fromEntries(Object.entries(tables).map(([table, rows]) => [table, rows.length]));

function contentOf(file: string): { version: number | null; tables: Tables } {
  const version = storedVersionOf(file);
  using db = connectDatabase(file);
  return { version, tables: rowsIn(db) };
}

function expectWhole(file: string, { version, tables }: ReturnType<typeof contentOf>): void {
  const migrations = migrationsOf(file);
  const before = checksumsOf(folder);
  expect(storedVersionOf(file)).toBe(version);
  {
    using db = openReadOnly(file, { migrations: migrations.slice(0, version!) }).db;
    expect(rowsIn(db)).toEqual(tables);
  }
  expect(checksumsOf(folder)).toEqual(before);
  using db = openDatabase(file, migrations);
  expect(countsOf(rowsIn(db))).toMatchObject(countsOf(tables));
  expect(db.prepare('PRAGMA integrity_check').raw().all()).toEqual([['ok']]);
}

describe.each(fs.readdirSync(fixtureFolder).filter((name) => name.endsWith('.zip')))(
  'the databases in %s',
  (zip) => {
    test('keep all their rows', () => {
      const files = unpack(zip);
      expect(files.length).toBeGreaterThanOrEqual(2);
      for (const file of files) expectWhole(file, contentOf(file));
    });

    test('keep what was committed to the log before a kill', () => {
      const contents = new Map(unpack(zip).map((file) => [file, contentOf(file)]));
      const { signal } = spawnSync(process.execPath, ['-e', killedWriter, ...contents.keys()]);
      expect(signal).toBe('SIGKILL');
      for (const [file, { version, tables }] of contents) {
        expect(fs.readFileSync(file).includes('TABLE late')).toBe(false);
        expectWhole(file, { version, tables: { ...tables, late: [['committed']] } });
      }
    });
  },
);
