import { DatabaseSync, type StatementSync } from 'node:sqlite';
import { withResultCode } from './result-codes';

/** The console's only module that imports `node:sqlite`. It adds row types, transactions and the names of SQLite's errors. */

/**
 * A number is bound as a REAL, which an INTEGER column converts. Reading an integer that a number cannot hold throws, so store
 * zxids and session ids as text. A blob is read as a plain `Uint8Array`.
 */
export type SqlValue = string | number | Uint8Array | null;

export interface Statement<Row = unknown> {
  run(...parameters: SqlValue[]): { readonly changes: number };
  /** Outside a transaction it hides a failed commit, so use `all` for a write with `RETURNING`. */
  get(...parameters: SqlValue[]): Row | undefined;
  all(...parameters: SqlValue[]): Row[];
  /** Holds a read transaction until the loop over it ends. */
  iterate(...parameters: SqlValue[]): IterableIterator<Row>;
  /** Makes the statement return each row as an array, so `Row` must be a tuple. */
  raw(): Statement<Row>;
}

/** Runs a function in a transaction, and rolls back if it throws. */
export interface Transaction<Result> {
  (): Result;
  /** Takes the write lock before it runs the function. */
  immediate(): Result;
}

export interface Db extends Disposable {
  readonly open: boolean;
  readonly inTransaction: boolean;
  /** `Row` declares the columns that the statement returns. Nothing checks it against the SQL. */
  prepare<Row = unknown>(sql: string): Statement<Row>;
  exec(sql: string): void;
  transaction<Result>(work: () => Result): Transaction<Result>;
  /** Also ends its statements. It may be called again. */
  close(): void;
}

function named<Result>(call: () => Result): Result {
  try {
    return call();
  } catch (error) {
    throw withResultCode(error);
  }
}

function withNumbers(value: unknown): unknown {
  if (typeof value === 'bigint') {
    if (BigInt(Number(value)) !== value)
      throw new RangeError(`A number cannot hold the stored integer ${value}.`);
    return Number(value);
  }
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map(withNumbers);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, withNumbers(one)]));
}

class PreparedStatement<Row> implements Statement<Row> {
  private isRaw = false;

  /** Other callers with the same SQL share `statement`, so each call sets its options. */
  constructor(
    private readonly statement: StatementSync,
    private readonly database: DatabaseSync,
  ) {}

  run(...parameters: SqlValue[]): { readonly changes: number } {
    // Otherwise Node throws after the write, if the last inserted id is above 2^53.
    this.statement.setReadBigInts(true);
    return { changes: Number(named(() => this.statement.run(...parameters)).changes) };
  }

  get(...parameters: SqlValue[]): Row | undefined {
    return this.read(() => this.statement.get(...parameters)) as Row | undefined;
  }

  all(...parameters: SqlValue[]): Row[] {
    return this.read(() => this.statement.all(...parameters)) as Row[];
  }

  /** Node stores a number above 2^53, but refuses to return it. A change has such an id if the clock was set beyond 2109. */
  private read(rows: () => unknown): unknown {
    this.statement.setReturnArrays(this.isRaw);
    this.statement.setReadBigInts(false);
    try {
      return rows();
    } catch (error) {
      const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_OUT_OF_RANGE';
      // A write must not run twice.
      if (!isTooLarge || /\bRETURNING\b/.test(this.statement.sourceSQL)) throw withResultCode(error);
    }
    this.statement.setReadBigInts(true);
    return withNumbers(named(rows));
  }

  *iterate(...parameters: SqlValue[]): IterableIterator<Row> {
    try {
      // Another use of the shared statement would end the loop.
      const own = this.database.prepare(this.statement.sourceSQL, { returnArrays: this.isRaw });
      yield* own.iterate(...parameters) as Iterable<Row>;
    } catch (error) {
      throw withResultCode(error);
    }
  }

  raw(): this {
    this.isRaw = true;
    return this;
  }
}

/** More than the console has for one database. */
const statementsKeptMax = 500;

class Connection implements Db {
  /** V8 does not see the kilobytes that SQLite holds for a statement, so a loop that prepared new ones would take a gigabyte. */
  private readonly statements = new Map<string, StatementSync>();

  constructor(private readonly database: DatabaseSync) {}

  get open(): boolean {
    return this.database.isOpen;
  }

  get inTransaction(): boolean {
    return this.open && this.database.isTransaction;
  }

  prepare<Row>(sql: string): Statement<Row> {
    if (this.statements.size > statementsKeptMax) this.statements.clear();
    const statement = this.statements.getOrInsertComputed(sql, () => named(() => this.database.prepare(sql)));
    return new PreparedStatement(statement, this.database);
  }

  exec(sql: string): void {
    named(() => this.database.exec(sql));
  }

  transaction<Result>(work: () => Result): Transaction<Result> {
    return Object.assign(() => this.transact('BEGIN', work), {
      immediate: () => this.transact('BEGIN IMMEDIATE', work),
    });
  }

  private transact<Result>(begin: string, work: () => Result): Result {
    this.exec(begin);
    try {
      const result = work();
      this.exec('COMMIT');
      return result;
    } catch (error) {
      try {
        this.exec('ROLLBACK');
      } catch {
        // After a full disk or an I/O error, SQLite has already rolled back. The first error is the cause.
      }
      throw error;
    }
  }

  close(): void {
    if (this.open) named(() => this.database.close());
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

/**
 * Opens a path, a `file:` URI or `:memory:`, without migrations. `timeout` is the time in milliseconds that a statement
 * waits for a lock.
 */
export function connectDatabase(file: string, { timeout } = { timeout: 0 }): Db {
  const db = new Connection(named(() => new DatabaseSync(file, { timeout })));
  // A container may have no folder for temporary files, and they would hold values that masks hide.
  db.exec('PRAGMA temp_store = MEMORY');
  return db;
}
