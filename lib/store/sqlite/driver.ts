import Database from 'libsql';

/**
 * The only module that imports the SQLite driver. The interfaces list what Zoodeck needs of a driver. Its errors must
 * also have the name of SQLite's result code, such as `SQLITE_BUSY`, in `code`.
 */

export interface Statement<Row = unknown> {
  run(...parameters: unknown[]): { readonly changes: number };
  /** Outside a transaction it hides a failed commit, so use `all` for a write with `RETURNING`. */
  get(...parameters: unknown[]): Row | undefined;
  all(...parameters: unknown[]): Row[];
  iterate(...parameters: unknown[]): IterableIterator<Row>;
  /** Makes the statement return each row as an array, so `Row` must be a tuple. */
  raw(): Statement<Row>;
}

/** Runs a function in a transaction, and rolls back if it throws. */
export interface Transaction<Result> {
  (): Result;
  /** Takes the write lock before it runs the function. */
  immediate(): Result;
}

export interface Db {
  readonly open: boolean;
  readonly inTransaction: boolean;
  /** `Row` declares the columns that the statement returns. Nothing checks it against the SQL. */
  prepare<Row = unknown>(sql: string): Statement<Row>;
  exec(sql: string): void;
  transaction<Result>(work: () => Result): Transaction<Result>;
  close(): void;
}

/**
 * Opens a path, a `file:` URI or `:memory:`, without settings or migrations. `timeout` is the time in milliseconds that
 * a statement waits for a lock.
 */
export function connectDatabase(file: string, options?: { readonly timeout: number }): Db {
  const db = connect(file, options);
  db.transaction = (work) =>
    Object.assign(() => transact(db, 'BEGIN', work), {
      immediate: () => transact(db, 'BEGIN IMMEDIATE', work),
    });
  return db;
}

function connect(file: string, options?: { readonly timeout: number }): Db {
  try {
    return new Database(file, options) as Db;
  } catch (error) {
    // The driver names this result only by its number, in the message.
    throw String(error).endsWith(': 14")')
      ? Object.assign(error as Error, { code: 'SQLITE_CANTOPEN' })
      : error;
  }
}

/** After a full disk or an I/O error, SQLite has already rolled back. The driver would try again, and hide the cause. */
function transact<Result>(db: Db, begin: string, work: () => Result): Result {
  db.exec(begin);
  try {
    const result = work();
    db.exec('COMMIT');
    return result;
  } catch (error) {
    try {
      db.exec('ROLLBACK');
    } catch {
      // The first error is the cause.
    }
    throw error;
  }
}
