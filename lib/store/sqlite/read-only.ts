import { existsSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { runningPlatform } from '@/lib/base/running-platform';
import { connectDatabase, type Db } from './driver';
import { migrate, pendingMigrations, versionOf } from './open';

/** Reads a database without creating or growing any file. A normal connection needs a log and shared memory even to read. */

export interface Schema {
  readonly migrations: readonly string[];
  /** Tables that are too large for memory, and that decide nobody's access. */
  readonly largeTables?: readonly string[];
}

export const hasBytes = (file: string): boolean => (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0;

/** Without a lock or shared memory, SQLite keeps the index of the log on the heap. */
const exclusive = 'PRAGMA locking_mode = EXCLUSIVE';

/**
 * An immutable connection ignores the log, which has the newest commits after a crash. The other one would delete a log
 * that it found empty when it closes, even if that log is in use by then. Its checkpoint fails if the log has commits.
 */
export function readOnlyUri(file: string): string {
  const { href } = pathToFileURL(file);
  const immutable = `${href}?immutable=1`;
  const withLog = `${href}?mode=ro&vfs=unix-none`;
  if (!hasBytes(`${file}-wal`)) return immutable;
  if (runningPlatform() === 'win32') return `${href}?mode=ro`;
  using db = connectDatabase(withLog);
  try {
    db.exec(`${exclusive}; PRAGMA wal_checkpoint`);
    return immutable;
  } catch {
    return withLog;
  }
}

/** Copies the small tables into memory, where they can be migrated. */
function copyOf(uri: string | null, version: number, schema: Schema): Db {
  const { migrations, largeTables = [] } = schema;
  const db = connectDatabase(':memory:');
  db.exec(exclusive);
  migrate(db, migrations.slice(0, version));
  if (uri !== null) {
    const tables = db.prepare<{ name: string }>(`SELECT name FROM sqlite_schema WHERE type = 'table'`).all();
    db.prepare('ATTACH ? AS stored').run(uri);
    for (const { name } of tables.filter((table) => !largeTables.includes(table.name)))
      db.exec(`DELETE FROM main.${name}; INSERT INTO main.${name} SELECT * FROM stored.${name}`);
    db.exec('DETACH stored');
  }
  migrate(db, migrations);
  // A write would seem to succeed, and be lost.
  db.exec('PRAGMA query_only = 1');
  return db;
}

export interface ReadOnly {
  readonly db: Db;
  /** The file needs a migration, so this is a copy in which the large tables are empty. */
  readonly isPartial: boolean;
  /** The connection to the file, which the caller must close. */
  readonly source: Db | null;
}

export function openReadOnly(file: string, schema: Schema): ReadOnly {
  if (!existsSync(file)) return { db: copyOf(null, 0, schema), isPartial: false, source: null };
  const uri = readOnlyUri(file);
  const db = connectDatabase(uri);
  db.exec(exclusive);
  if (pendingMigrations(db, file, schema.migrations) === 0) return { db, isPartial: false, source: db };
  return { db: copyOf(uri, versionOf(db), schema), isPartial: true, source: db };
}
