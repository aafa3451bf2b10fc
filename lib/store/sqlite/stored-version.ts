import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { connectDatabase } from './driver';
import { hasBytes, readOnlyUri } from './read-only';

/**
 * Reads a database's `user_version` without changing it or the files beside it. After a crash, only the write-ahead log
 * may have the last migration. Returns null for an empty file, and throws if the file is damaged or locked.
 */
export function storedVersionOf(file: string): number | null {
  // SQLite would delete the log of such a file.
  if (!hasBytes(file)) return null;
  // A running console may be writing this log, so the connection must take SQLite's locks.
  const mayBeInUse = hasBytes(`${file}-wal`) && existsSync(`${file}-shm`);

  using db = connectDatabase(
    mayBeInUse ? `${pathToFileURL(file).href}?mode=ro&readonly_shm=1` : readOnlyUri(file),
  );
  if (!mayBeInUse) db.exec('PRAGMA locking_mode = EXCLUSIVE');
  // Unlike the pragma itself, this reads the schema, so that a damaged header does not count as a version.
  const select =
    'SELECT user_version AS version FROM pragma_user_version, pragma_page_count WHERE page_count > 0';
  return db.prepare<{ version: number }>(select).get()?.version ?? null;
}
