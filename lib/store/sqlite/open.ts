import { mkdirSync } from 'node:fs';
import path from 'node:path';
import Database from 'libsql';

export type Db = InstanceType<typeof Database>;

/**
 * Opens a database file and brings it up to date; `:memory:` for one that is not kept. Each migration brings the schema one version
 * up; the version is SQLite's own `user_version`. Migrations are only added.
 */
export function openDatabase(file: string, migrations: readonly string[]): Db {
  if (file !== ':memory:') mkdirSync(path.dirname(file), { recursive: true });
  const db = new Database(file, { timeout: 2_000 });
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

/** Another process may open the same new file: whoever comes second finds it done. */
function migrate(db: Db, migrations: readonly string[]): void {
  db.exec('BEGIN IMMEDIATE');
  try {
    for (let version = versionOf(db); version < migrations.length; version += 1)
      db.exec(`${migrations[version]}; PRAGMA user_version = ${version + 1}`);
    db.exec('COMMIT');
  } catch (error) {
    // The connection would keep the file locked.
    db.close();
    throw error;
  }
}
