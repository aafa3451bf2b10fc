import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { connectDatabase, type Db } from './driver';

/**
 * Opens a database, or `:memory:`, and applies pending migrations. Each raises SQLite's `user_version` by one, so the
 * list must be append-only.
 */
export function openDatabase(file: string, migrations: readonly string[]): Db {
  if (file !== ':memory:') mkdirSync(path.dirname(file), { recursive: true });
  const db = connectDatabase(file, { timeout: 2_000 });
  db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA temp_store = MEMORY');
  const version = versionOf(db);
  if (version > migrations.length) {
    db.close();
    throw new Error(
      `${file} was written by a newer Zoodeck (schema ${version}, this one knows ${migrations.length}).`,
    );
  }
  if (version < migrations.length) migrate(db, migrations);
  return db;
}

function versionOf(db: Db): number {
  const [row] = db.prepare('PRAGMA user_version').all() as { user_version: number }[];
  return row?.user_version ?? 0;
}

/** Rereads the version under the write lock, because another process may have migrated the file first. */
function migrate(db: Db, migrations: readonly string[]): void {
  db.exec('BEGIN IMMEDIATE');
  try {
    for (let version = versionOf(db); version < migrations.length; version += 1)
      db.exec(`${migrations[version]}; PRAGMA user_version = ${version + 1}`);
    db.exec('COMMIT');
  } catch (error) {
    // An open connection would keep the file locked.
    db.close();
    throw error;
  }
}
