import { statSync } from 'node:fs';
import { connectDatabase, type Db } from './driver';
import { accessOf } from './open-or-wait';

/**
 * The write-ahead log of a database that several processes write. In SQLite before 3.51.3, a commit during another connection's checkpoint
 * can corrupt the database (sqlite.org/wal.html, "The WAL-Reset Bug"). So no connection checkpoints by itself, and `limit` holds the write
 * lock while it does. The checkpoint of the last connection that closes is safe, because it locks the whole file.
 */

/** The size at which SQLite would checkpoint automatically. */
export const walBytesMax = 4 * 2 ** 20;

export function disableAutoCheckpoints(db: Db): void {
  db.exec(`PRAGMA wal_autocheckpoint = 0; PRAGMA journal_size_limit = ${walBytesMax}`);
}

export class SharedWal {
  /** Opened on first use, because the file may not exist on a full disk. */
  private lock: Db | null = null;
  private checkpointedBytes = 0;

  constructor(
    private readonly db: Db,
    private readonly file: string,
  ) {}

  /** Checkpoints the log, unless it is small or another process is writing. Call it between transactions. */
  limit(): void {
    const bytes = statSync(`${this.file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
    if (bytes <= walBytesMax) this.checkpointedBytes = 0;
    if (bytes <= walBytesMax || bytes === this.checkpointedBytes) return;
    if (accessOf(this.db) !== 'writable') return;
    this.lock ??= connectDatabase(this.file, { timeout: 0 });
    try {
      this.lock.exec('BEGIN IMMEDIATE');
    } catch (error) {
      if (String((error as NodeJS.ErrnoException).code).startsWith('SQLITE_BUSY')) return;
      throw error;
    }
    try {
      this.checkpointedBytes = bytes;
      this.db.exec('PRAGMA wal_checkpoint(PASSIVE)');
    } finally {
      this.lock.exec('ROLLBACK');
    }
  }

  close(): void {
    this.lock?.close();
  }
}
