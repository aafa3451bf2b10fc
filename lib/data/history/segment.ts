import { renameSync, statSync } from 'node:fs';
import { asBuffer } from '@/lib/store/sqlite/blob';
import type { Db } from '@/lib/store/sqlite/driver';
import { openDatabase } from '@/lib/store/sqlite/open';
import { openOrWait } from '@/lib/store/sqlite/open-or-wait';
import { DamagedBlockError, imageOf, readBody, readHead, writeBlock, type BlockBody } from './block';
import { chaptersTable, ChapterWriter, spansToRead, type ChangeIdRange } from './chapters';
import {
  recordedKinds,
  type DraftWithId,
  type RecordedKind,
  type StoredChange,
  type StoredImage,
} from './changes';
import { bloomFilterOf, bloomFilterMayHave } from './bloom-filter';
import { periodsTable, readPeriods, writePeriods, type Period, type PeriodKind } from './periods';
import { lookupKeysOf } from './lookup-keys';
import { removeSegment, unfinishedName } from './segments';

/**
 * One history file, with blocks of changes and their lookup keys. A new file starts after a day or at a size limit, and
 * old files are deleted whole. Recent blocks are `open`: they are small, have no keys, and are soon merged.
 */

export const segmentMigrations: readonly string[] = [
  `CREATE TABLE blocks (
     first INTEGER PRIMARY KEY, last INTEGER NOT NULL, fromMs INTEGER NOT NULL, toMs INTEGER NOT NULL,
     count INTEGER NOT NULL, kinds INTEGER NOT NULL, open INTEGER NOT NULL, places BLOB NOT NULL, head BLOB NOT NULL,
     body BLOB NOT NULL
   );
   CREATE TABLE state (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;`,
  chaptersTable,
  periodsTable,
];

/**
 * Each block takes a page of its own, so searches by time or kind read this index instead. It is not a migration,
 * because older files work without it, and expire.
 */
export const blockOutlines = 'CREATE INDEX blockOutlines ON blocks (first, last, fromMs, toMs, count, kinds)';

export const kindsMask = (kinds: readonly RecordedKind[]): number =>
  kinds.reduce((mask, kind) => mask | (1 << recordedKinds.indexOf(kind)), 0);

export interface BlockQuery {
  /** Only changes with lower ids. */
  readonly before: number;
  /** Skips the blocks that have no higher id. */
  readonly after: number;
  readonly fromMs: number;
  /** Exclusive. */
  readonly untilMs: number;
  /** A bit for each kind. */
  readonly kinds: number;
  /** A block must have at least one lookup key of each list. */
  readonly places: readonly (readonly number[])[];
  /** Filters the changes of matching blocks by path. */
  readonly isWanted: (path: string) => boolean;
}

export interface FoundInBlock {
  /** The block has no lower ids, and all higher ones were read. */
  readonly from: number;
  /** Oldest first. */
  readonly changes: readonly StoredChange[];
  /** The block may contain matches, but cannot be read. */
  readonly isDamaged: boolean;
}

export interface WholeBlock {
  /** Oldest first. */
  readonly changes: StoredChange[];
  readonly body: BlockBody;
}

interface FilterRow {
  readonly first: number;
  readonly last: number;
  readonly open: number;
  readonly places: Uint8Array;
}

interface HeadRow {
  readonly open: number;
  readonly head: Uint8Array;
}

/** The number of blocks whose filters are fetched with one query. */
const blocksPerQuery = 200;
/** Open blocks follow all packed ones, so they are found from the end. */
const afterPacked =
  'first > coalesce((SELECT first FROM blocks WHERE open = 0 ORDER BY first DESC LIMIT 1), -1)';
const startOfBlock = 'SELECT first FROM blocks WHERE first <= ? ORDER BY first DESC LIMIT 1';
const nothing = Buffer.alloc(0);

/** Returns null if the block is damaged, so that the other blocks can still be read. */
function unlessDamaged<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof DamagedBlockError) return null;
    throw error;
  }
}

export class Segment {
  private readonly db: Db;
  private readonly chapters: ChapterWriter;
  private isClosed = false;

  /** A reader also opens the file on a full disk. */
  constructor(
    readonly file: string,
    isReader = false,
  ) {
    this.db = isReader
      ? openOrWait(file, { migrations: segmentMigrations })
      : openDatabase(file, segmentMigrations);
    this.chapters = new ChapterWriter(this.db);
  }

  /** Creates a file atomically with its initial state, so that a crash cannot leave an incomplete one. */
  static create(file: string, state: ReadonlyMap<string, string>, periods: readonly Period[] = []): Segment {
    const unfinished = unfinishedName(file);
    removeSegment(unfinished);
    const made = new Segment(':memory:');
    made.db.exec(blockOutlines);
    state.forEach((value, name) => made.setState(name, value));
    made.addPeriods(periods);
    made.db.prepare('VACUUM INTO ?').run(unfinished);
    made.close();
    renameSync(unfinished, file);
    return new Segment(file);
  }

  // --- writing ----------------------------------------------------------------------------------------------------

  inTransaction(work: () => void): void {
    this.db.transaction(work)();
  }

  add(changes: readonly DraftWithId[], isOpen: boolean): void {
    const { head, body } = writeBlock(changes, !isOpen);
    const first = changes[0]!.id;
    const times = changes.map(({ atMs }) => atMs);
    const kinds = kindsMask([...new Set(changes.map(({ kind }) => kind))]);
    const places = isOpen ? [] : lookupKeysOf(changes);
    if (!isOpen) this.chapters.add(first, changes.at(-1)!.id, places);
    this.db.prepare('INSERT INTO blocks VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)').run(
      first,
      changes.at(-1)!.id,
      times.reduce((a, b) => Math.min(a, b)),
      times.reduce((a, b) => Math.max(a, b)),
      changes.length,
      kinds,
      isOpen ? 1 : 0,
      isOpen ? nothing : bloomFilterOf(places),
      head,
      body,
    );
  }

  dropOpen(): void {
    this.db.prepare(`DELETE FROM blocks WHERE ${afterPacked}`).run();
  }

  /** Deletes the changes after `id`, which must be at a block boundary. */
  dropAfter(id: number): void {
    this.db.prepare('DELETE FROM blocks WHERE first > ?').run(id);
    this.db.prepare('DELETE FROM chapters WHERE last > ?').run(id);
    this.chapters.restart();
  }

  /** Returns the first id of each open block. */
  openBlocks(): number[] {
    const rows = this.db.prepare(`SELECT first FROM blocks WHERE ${afterPacked} ORDER BY first`).all();
    return (rows as { first: number }[]).map(({ first }) => first);
  }

  setState(name: string, value: string): void {
    this.db.prepare('INSERT OR REPLACE INTO state VALUES (?, ?)').run(name, value);
  }

  addPeriods(periods: readonly Period[]): void {
    writePeriods(this.db, periods);
  }

  /** Deletes the periods that begin or end after a time, and returns them. */
  takePeriodsAfter(ms: number): Period[] {
    const sql =
      'DELETE FROM periods WHERE fromMs > ?1 OR toMs > ?1 RETURNING kind, key, fromMs, toMs, detail';
    return this.db.prepare<Period>(sql).all(ms);
  }

  dropState(name: string): void {
    this.db.prepare('DELETE FROM state WHERE name = ?').run(name);
  }

  // --- reading ----------------------------------------------------------------------------------------------------

  state(name: string): string | null {
    const row = this.db.prepare<{ value: string }>('SELECT value FROM state WHERE name = ?').get(name);
    return row?.value ?? null;
  }

  periods(kind: PeriodKind, keys?: readonly string[]): Period[] {
    return readPeriods(this.db, kind, keys);
  }

  /** Returns the ids and times of the oldest and the newest change, or null if there are none. */
  span(): { first: number; last: number; fromMs: number; toMs: number; count: number } | null {
    const row = this.db
      .prepare<{ first: number; last: number; fromMs: number; toMs: number; count: number }>(
        `SELECT min(first) AS first, max(last) AS last, min(fromMs) AS fromMs, max(toMs) AS toMs,
           coalesce(sum(count), 0) AS count FROM blocks`,
      )
      .get()!;
    return row.count === 0 ? null : row;
  }

  /** Returns the id of the newest change that cannot be rolled back, or null if there is none. */
  committedId(): number | null {
    const sql = `SELECT coalesce((SELECT CAST(value AS INTEGER) FROM state WHERE name = 'tentative'),
      (SELECT last FROM blocks ORDER BY first DESC LIMIT 1)) AS id`;
    return this.db.prepare<{ id: number | null }>(sql).get()!.id;
  }

  /** Yields blocks newest first. The changes in each block are oldest first. */
  *find(query: BlockQuery): Generator<FoundInBlock> {
    for (const span of spansToRead(this.db, query.places, query.before)) {
      if (this.isClosed || span.to <= query.after) return;
      yield* this.findWithin(span, query);
    }
  }

  private *findWithin({ from, to }: ChangeIdRange, query: BlockQuery): Generator<FoundInBlock> {
    const { after, fromMs, untilMs, kinds, places, isWanted } = query;
    const rows = this.db.prepare<FilterRow>(
      `SELECT first, last, open, places FROM blocks WHERE first IN (
         SELECT first FROM blocks
         WHERE first < ? AND first >= max(?, coalesce((${startOfBlock}), 0))
           AND last > ? AND toMs >= ? AND fromMs < ? AND (kinds & ?) <> 0
         ORDER BY first DESC LIMIT ${blocksPerQuery}) ORDER BY first DESC`,
    );
    const head = this.db.prepare<HeadRow & { last: number }>(
      'SELECT last, open, head FROM blocks WHERE first = ?',
    );
    const fits = (row: FilterRow): boolean =>
      row.open === 1 || places.every((some) => some.some((key) => bloomFilterMayHave(row.places, key)));
    // The writer may merge blocks while the reader is suspended.
    for (let below = to; !this.isClosed;) {
      const some = rows.all(below, from, after, after, fromMs, untilMs, kinds);
      let isCurrent = true;
      for (const one of some) {
        if (this.isClosed) return;
        const row = fits(one) ? head.get(one.first) : null;
        isCurrent = row === null || row?.last === one.last;
        if (!isCurrent) break;
        const unread = below;
        below = one.first;
        if (!row) continue;
        const read = unlessDamaged(() => readHead(asBuffer(row.head), row.open === 0, isWanted));
        const changes = (read ?? []).filter(({ id }) => id < unread);
        yield { from: one.first, changes, isDamaged: read === null };
      }
      if (!isCurrent) continue;
      if (some.length < blocksPerQuery) return;
      // The filters may have excluded all of them, and the caller needs a chance to pause.
      yield { from: below, changes: [], isDamaged: false };
    }
  }

  /** Returns the block with this change, or null if it is deleted or damaged. */
  blockWith(id: number): WholeBlock | null {
    const row = this.db
      .prepare<HeadRow & { body: Uint8Array }>(
        'SELECT open, head, body FROM blocks WHERE first = (SELECT max(first) FROM blocks WHERE first <= ?) AND last >= ?',
      )
      .get(id, id);
    if (row === undefined) return null;
    const packed = row.open === 0;
    return unlessDamaged(() => ({
      changes: readHead(asBuffer(row.head), packed),
      body: readBody(asBuffer(row.body), packed),
    }));
  }

  /** Returns the first block with a change after this id or this time, and all later ones. */
  blocksFrom(id: number, ms: number): { first: number; count: number }[] {
    const sql = `SELECT first, count FROM blocks
      WHERE first >= (SELECT min(first) FROM blocks WHERE last > ? OR toMs > ?) ORDER BY first`;
    return this.db.prepare<{ first: number; count: number }>(sql).all(id, ms);
  }

  /** Returns the changes of a block so that they can be written again, or none if they are damaged. */
  drafts(first: number): DraftWithId[] {
    const found = this.blockWith(first);
    if (found === null) return [];
    const image = (stored: StoredImage | null) => stored && imageOf(stored, found.body);
    const draftOf = (change: StoredChange): DraftWithId => ({
      ...change,
      before: change.before === undefined ? undefined : image(change.before),
      after: image(change.after),
    });
    return unlessDamaged(() => found.changes.map(draftOf)) ?? [];
  }

  /** The size on disk, including the write-ahead log. */
  get bytes(): number {
    return [this.file, `${this.file}-wal`].reduce(
      (sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  }

  /** Checkpoints the write-ahead log and closes the file, after the last write. */
  finish(): void {
    this.db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').all();
    this.close();
  }

  close(): void {
    this.isClosed = true;
    this.db.close();
  }
}
