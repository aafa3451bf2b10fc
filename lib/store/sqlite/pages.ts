import type { Db } from './driver';

/** The size of a database, and the return of its free pages to the file system. New rows reuse free pages in any case. */

function pragma(db: Db, name: 'page_size' | 'page_count' | 'freelist_count' | 'auto_vacuum'): number {
  const [row] = db.prepare<[number]>(`PRAGMA ${name}`).raw().all();
  return row![0];
}

/** Reads only the file's header. */
export function pagesOf(db: Db): { readonly usedBytes: number; readonly freeBytes: number } {
  const size = pragma(db, 'page_size');
  const free = pragma(db, 'freelist_count');
  return { usedBytes: (pragma(db, 'page_count') - free) * size, freeBytes: free * size };
}

/** False for a file of an earlier release, until it has been rebuilt. */
export const canShrink = (db: Db): boolean => pragma(db, 'auto_vacuum') === 2;

/** Returns about a megabyte. The file gets shorter at the next checkpoint. */
export function shrinkStep(db: Db): void {
  db.prepare('PRAGMA incremental_vacuum(256)').all();
}

/** Blocks while it copies all rows, and needs as much memory and free space as they take. */
export function rebuild(db: Db): void {
  db.exec('PRAGMA auto_vacuum = INCREMENTAL; VACUUM');
}

/** Gives up at once if another process reads the log, as the command for archives does. */
export function emptyLog(db: Db): void {
  db.exec('PRAGMA busy_timeout = 0');
  try {
    db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').all();
  } finally {
    db.exec('PRAGMA busy_timeout = 2000');
  }
}
