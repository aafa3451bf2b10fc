import type { Db } from '@/lib/store/sqlite/driver';
import { bloomFilterOf, bloomFilterMayHave } from './bloom-filter';

/**
 * A chapter is a run of consecutive packed blocks. Its lookup keys are split into parts, each with its own Bloom
 * filter. So one short read shows whether any of the blocks may have a key, instead of one read per block.
 */

export const chaptersTable = `CREATE TABLE chapters (
  part INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL, places BLOB NOT NULL, PRIMARY KEY (part, first)
) WITHOUT ROWID;`;

const blocksOfChapter = 64;
const parts = 64;
/** A query with more keys than this uses only the blocks' own filters. */
const queryKeysMax = 16;

const partOf = (lookupKey: number): number => lookupKey % parts;

/** Groups blocks into chapters as they are written, oldest first. */
export class ChapterWriter {
  private blocks = 0;
  private first = 0;
  private keys: number[][] = [];

  constructor(private readonly db: Db) {}

  /** Discards the unfinished chapter, because the next block does not follow its blocks. */
  restart(): void {
    this.blocks = 0;
  }

  add(first: number, last: number, keys: readonly number[]): void {
    if (this.blocks === 0) {
      this.first = first;
      this.keys = Array.from({ length: parts }, () => []);
    }
    for (const lookupKey of keys) this.keys[partOf(lookupKey)]!.push(lookupKey);
    this.blocks += 1;
    if (this.blocks < blocksOfChapter) return;
    this.blocks = 0;
    const insert = this.db.prepare('INSERT INTO chapters VALUES (?, ?, ?, ?)');
    for (const [part, list] of this.keys.entries()) insert.run(part, this.first, last, bloomFilterOf(list));
  }
}

interface ChapterRow {
  readonly first: number;
  readonly last: number;
  readonly places: Uint8Array;
}

/** The ids from `from` (inclusive) to `to` (exclusive). */
export interface ChangeIdRange {
  readonly from: number;
  readonly to: number;
}

/** Returns the id ranges below `before`, newest first, that may have a key of each list. Omits chapters that cannot. */
export function spansToRead(db: Db, keys: readonly (readonly number[])[], before: number): ChangeIdRange[] {
  const queried = keys.filter((list) => list.length <= queryKeysMax);
  const rows = db.prepare<ChapterRow>(
    'SELECT first, last, places FROM chapters WHERE part = ? AND first < ?',
  );
  const skipped = new Map<number, number>();
  for (const list of queried) {
    const possible = new Set<number>();
    const known = new Map<number, number>();
    for (const lookupKey of list)
      for (const row of rows.all(partOf(lookupKey), before)) {
        known.set(row.first, row.last);
        if (bloomFilterMayHave(row.places, lookupKey)) possible.add(row.first);
      }
    for (const [first, last] of known) if (!possible.has(first)) skipped.set(first, last);
  }
  const spans: ChangeIdRange[] = [];
  let to = before;
  for (const [first, last] of [...skipped].sort((one, other) => other[0] - one[0])) {
    if (last + 1 < to) spans.push({ from: last + 1, to });
    to = first;
  }
  spans.push({ from: 0, to });
  return spans;
}
