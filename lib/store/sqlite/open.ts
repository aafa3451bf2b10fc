import { closeSync, existsSync, mkdirSync, openSync } from 'node:fs';
import path from 'node:path';
import { connectDatabase, type Db } from './driver';

/** A log that a large transaction has grown shrinks to this size again. */
const logBytesKept = 8 * 2 ** 20;

/**
 * Only the owner may read a new database, because it holds values that masks and ACLs hide. SQLite gives the log and the
 * shared-memory file the same mode. An existing file keeps its mode, and closing it would release its locks.
 */
function createIfMissing(file: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  if (!existsSync(file)) closeSync(openSync(file, 'a', 0o600));
}

/**
 * Opens a database, or `:memory:`, and applies pending migrations. Each raises SQLite's `user_version` by one, so the
 * list must be append-only. A new file that `canShrink` can return its free pages to the file system.
 */
export function openDatabase(file: string, migrations: readonly string[], canShrink = false): Db {
  if (file !== ':memory:') createIfMissing(file);
  const db = connectDatabase(file, { timeout: 2_000 });
  try {
    if (canShrink && versionOf(db) === 0) db.exec('PRAGMA auto_vacuum = INCREMENTAL');
    db.exec(
      `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = ${logBytesKept}`,
    );
    if (pendingMigrations(db, file, migrations) > 0) migrate(db, migrations);
    return db;
  } catch (error) {
    // An open connection would keep the file locked.
    db.close();
    throw error;
  }
}

export function versionOf(db: Db): number {
  const [row] = db.prepare<{ user_version: number }>('PRAGMA user_version').all();
  return row?.user_version ?? 0;
}

/** Throws if the file is newer than the migrations. */
export function pendingMigrations(db: Db, file: string, migrations: readonly string[]): number {
  const version = versionOf(db);
  if (version <= migrations.length) return migrations.length - version;
  throw new Error(
    `${file} was written by a newer Zoodeck (schema ${version}, this one knows ${migrations.length}).`,
  );
}

/** Rereads the version under the write lock, because another process may have migrated the file first. */
export function migrate(db: Db, migrations: readonly string[]): void {
  db.transaction(() => {
    for (let version = versionOf(db); version < migrations.length; version += 1)
      db.exec(`${migrations[version]}; PRAGMA user_version = ${version + 1}`);
  }).immediate();
}
