import Database from 'libsql';

/**
 * The only module that imports the SQLite driver. The interfaces list what Zoodeck needs of a driver. Its errors must
 * also have the name of SQLite's result code, such as `SQLITE_BUSY`, in `code`.
 */

export interface Statement {
  run(...parameters: unknown[]): { readonly changes: number };
  get(...parameters: unknown[]): unknown;
  all(...parameters: unknown[]): unknown[];
  iterate(...parameters: unknown[]): IterableIterator<unknown>;
  /** Makes the statement return each row as an array. */
  raw(): Statement;
}

/** Runs a function in a transaction, and rolls back if it throws. */
export interface Transaction<Result> {
  (): Result;
  /** Takes the write lock before it runs the function. */
  immediate(): Result;
}

export interface Db {
  readonly open: boolean;
  prepare(sql: string): Statement;
  exec(sql: string): void;
  transaction<Result>(work: () => Result): Transaction<Result>;
  close(): void;
}

/**
 * Opens a path, a `file:` URI or `:memory:`, without settings or migrations. `timeout` is the time in milliseconds that
 * a statement waits for a lock.
 */
export function connectDatabase(file: string, options?: { readonly timeout: number }): Db {
  return new Database(file, options);
}
