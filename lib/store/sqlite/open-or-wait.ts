import { accessSync, constants, existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDiskFailure } from './disk-failure';
import type { Db, Statement, Transaction } from './driver';
import { openDatabase } from './open';
import { openReadOnly, type ReadOnly, type Schema } from './read-only';

/** Opens a database even if its disk is full or read-only. It then only reads, and becomes writable when the disk does. */

export interface OpenOptions extends Schema {
  /** Runs on the connection that can write. */
  readonly setUp?: (db: Db) => void;
  readonly canShrink?: boolean;
}

/** Failed attempts take at most this share of the time. One with a large migration is expensive. */
const attemptShare = 1 / 20;

/** On a read-only volume, SQLite may open a file without an error. */
function requireWritableVolume(file: string): void {
  try {
    accessSync(path.dirname(file), constants.W_OK);
  } catch (error) {
    if (isDiskFailure(error)) throw error;
  }
}

/** SQLite uses the same codes for missing permissions as for a disk on which it cannot create the log. */
function isCausedByDisk(error: unknown, file: string): boolean {
  if (!/^SQLITE_(CANTOPEN|READONLY)/.test(String((error as NodeJS.ErrnoException).code)))
    return isDiskFailure(error);
  try {
    writeFileSync(`${file}.tmp`, ' ');
    return false;
  } catch (failure) {
    return isDiskFailure(failure);
  } finally {
    if (existsSync(`${file}.tmp`)) rmSync(`${file}.tmp`, { force: true });
  }
}

/** Returns null if the disk is the obstacle. */
function openForWriting(file: string, { migrations, setUp, canShrink }: OpenOptions): Db | null {
  let db: Db | undefined;
  try {
    requireWritableVolume(file);
    db = openDatabase(file, migrations, canShrink);
    setUp?.(db);
    return db;
  } catch (error) {
    db?.close();
    if (isCausedByDisk(error, file)) return null;
    throw error;
  }
}

/** Changes when another process commits. */
function fingerprintOf(file: string): string {
  const [main, log] = [file, `${file}-wal`].map((name) =>
    statSync(/* turbopackIgnore: true */ name, { throwIfNoEntry: false }),
  );
  return [main?.size, main?.mtimeMs, log?.size ? log.mtimeMs : 0].join();
}

class WaitingDatabase implements Db {
  private current: Db;
  private reading: ReadOnly | null;
  private fingerprint: string;
  /** Closing one would release all locks that this process has on the file, so they stay open until the end. */
  private readonly sources: (Db | null)[];
  private nextAttemptAt = 0;

  constructor(
    private readonly file: string,
    private readonly options: OpenOptions,
  ) {
    this.fingerprint = fingerprintOf(file);
    this.reading = openReadOnly(file, options);
    this.current = this.reading.db;
    this.sources = [this.reading.source];
  }

  get access(): Access {
    this.connection();
    return this.reading === null ? 'writable' : this.reading.isPartial ? 'partial' : 'readOnly';
  }

  private connection(): Db {
    const startedAt = performance.now();
    if (this.reading === null || startedAt < this.nextAttemptAt || !this.open || this.inTransaction)
      return this.current;
    try {
      this.reopen();
    } finally {
      this.nextAttemptAt = startedAt + (performance.now() - startedAt) / attemptShare;
    }
    return this.current;
  }

  private reopen(): void {
    // The command line may have found room for a revocation.
    const hasChanged = fingerprintOf(this.file) !== this.fingerprint;
    const writable = openForWriting(this.file, this.options);
    this.fingerprint = fingerprintOf(this.file);
    if (writable === null && !hasChanged) return;
    this.reading = writable === null ? openReadOnly(this.file, this.options) : null;
    this.current = writable ?? this.reading!.db;
    this.sources.push(this.reading?.source ?? null);
  }

  get open(): boolean {
    return this.current.open;
  }

  get inTransaction(): boolean {
    return this.current.inTransaction;
  }

  prepare<Row>(sql: string): Statement<Row> {
    let prepared: { readonly db: Db; readonly statement: Statement<Row> } | null = null;
    let isRaw = false;
    const get = (): Statement<Row> => {
      const db = this.connection();
      if (prepared?.db !== db)
        prepared = { db, statement: isRaw ? db.prepare<Row>(sql).raw() : db.prepare<Row>(sql) };
      return prepared.statement;
    };
    const statement: Statement<Row> = {
      run: (...parameters) => get().run(...parameters),
      get: (...parameters) => get().get(...parameters),
      all: (...parameters) => get().all(...parameters),
      iterate: (...parameters) => get().iterate(...parameters),
      raw() {
        isRaw = true;
        prepared = null;
        return statement;
      },
    };
    return statement;
  }

  exec(sql: string): void {
    this.connection().exec(sql);
  }

  transaction<Result>(work: () => Result): Transaction<Result> {
    const current = (): Transaction<Result> => this.connection().transaction(work);
    return Object.assign(() => current()(), { immediate: () => current().immediate() });
  }

  close(): void {
    for (const db of [this.current, ...this.sources]) db?.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

export const openOrWait = (file: string, options: OpenOptions): Db =>
  openForWriting(file, options) ?? new WaitingDatabase(file, options);

/** A `partial` database is read-only too, and lacks the rows of its large tables. */
export type Access = 'writable' | 'readOnly' | 'partial';

/** Each bundle has its own copy of the class, so `instanceof` would fail. */
export const accessOf = (db: Db): Access => (db as Partial<WaitingDatabase>).access ?? 'writable';
