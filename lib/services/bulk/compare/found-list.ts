import 'server-only';
import { z } from 'zod';
import {
  comparisonLists,
  type ComparisonList,
  type DifferenceRow,
  type DifferencesQuery,
} from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { parseStored } from '@/lib/base/stored-json';
import type { ScratchFile } from '@/lib/data/backup/scratch-file';
import { differencePart, type DifferencePart } from '@/lib/data/compare/contents';
import { pathSortKey, StoredNode } from '@/lib/data/compare/store/records';
import type { Pair } from '@/lib/data/compare/store/sorted-side';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** The differences of a comparison, in the order of their paths. They are on disk in blocks of JSON, with an index in memory. */

const blockRows = 1_000;
const blockChars = 262_144;

/** Where the left and the right znode are stored. */
export type Positions = readonly [left: number | null, right: number | null];
type Row = readonly [path: string, list: number, parts: number, ...Positions];

/** This process wrote the rows, and checking each would slow down a filter over millions. */
const storedRows = z.custom<Row[]>(Array.isArray);

interface Block {
  readonly firstSeq: number;
  /** One bit for each list that has a row here. */
  lists: number;
  /** Null once the block is on disk. */
  rows: Row[] | null;
  position: number;
  length: number;
}

function rowOf([path, list, parts]: Row, seq: number): DifferenceRow {
  const differing = differencePart.filter((_, index) => (parts & (1 << index)) !== 0);
  return { seq, path, is: comparisonLists[list]!, in: differing };
}

export class FoundList {
  private readonly blocks: Block[] = [];
  private written = 0;
  private count = 0;
  private lastBlockChars = 0;
  private cached: { readonly block: Block; readonly rows: readonly Row[] } | null = null;
  private isDiscarded = false;

  constructor(private readonly file: ScratchFile) {}

  add(is: ComparisonList, path: string, parts: readonly DifferencePart[], [left, right]: Positions): void {
    let block = this.blocks.at(-1);
    if (block === undefined || block.rows!.length >= blockRows || this.lastBlockChars >= blockChars) {
      block = { firstSeq: this.count + 1, lists: 0, rows: [], position: 0, length: 0 };
      this.blocks.push(block);
      this.lastBlockChars = 0;
    }
    const list = comparisonLists.indexOf(is);
    const bits = parts.reduce((sum, part) => sum | (1 << differencePart.indexOf(part)), 0);
    block.rows!.push([path, list, bits, left, right]);
    block.lists |= 1 << list;
    this.lastBlockChars += path.length;
    this.count += 1;
  }

  /** Moves all blocks but the last to the disk. */
  async flush(): Promise<void> {
    for (; this.written < this.blocks.length - 1; this.written += 1) {
      const block = this.blocks[this.written]!;
      const bytes = Buffer.from(JSON.stringify(block.rows));
      block.position = await this.file.append(bytes);
      block.length = bytes.length;
      block.rows = null;
    }
  }

  /** Makes readers fail, because the file is about to be reused or deleted. */
  discard(): void {
    this.isDiscarded = true;
  }

  async page({ is, text, after, limit }: DifferencesQuery, isBackwards = false): Promise<DifferenceRow[]> {
    const list = is === undefined ? null : comparisonLists.indexOf(is);
    const wanted = text?.toLowerCase();
    const step = isBackwards ? -1 : 1;
    const slice = new TimeSlice();
    const found: DifferenceRow[] = [];
    const first = Math.max(0, this.indexOf(after));
    for (let at = first; at >= 0 && at < this.blocks.length && found.length < limit; at += step) {
      const block = this.blocks[at]!;
      if (list !== null && (block.lists & (1 << list)) === 0) continue;
      await slice.yieldIfDue();
      const matches: DifferenceRow[] = [];
      this.rowsOf(block).forEach((row, index) => {
        const seq = block.firstSeq + index;
        if ((isBackwards ? seq >= after : seq <= after) || (list !== null && row[1] !== list)) return;
        if (wanted === undefined || row[0].toLowerCase().includes(wanted)) matches.push(rowOf(row, seq));
      });
      found.push(...(isBackwards ? matches.reverse() : matches));
    }
    this.requireCurrent();
    return found.slice(0, limit);
  }

  find(path: string): DifferenceRow | null {
    const key = pathSortKey(path);
    const block = this.blocks[this.lastIndexWhere((one) => pathSortKey(this.rowsOf(one)[0]![0]) <= key)];
    if (block === undefined) return null;
    const rows = this.rowsOf(block);
    const index = rows.findIndex((row) => row[0] === path);
    return index < 0 ? null : rowOf(rows[index]!, block.firstSeq + index);
  }

  /** Returns the znodes of one of this list's rows. */
  pair({ seq }: DifferenceRow): Pair {
    const block = this.blocks[this.indexOf(seq)]!;
    const [path, , , left, right] = this.rowsOf(block)[seq - block.firstSeq]!;
    const nodeAt = (position: number | null) =>
      position === null ? null : StoredNode.read(this.file, position);
    return { path, left: nodeAt(left), right: nodeAt(right) };
  }

  private indexOf(seq: number): number {
    return this.lastIndexWhere(({ firstSeq }) => firstSeq <= seq);
  }

  /** A binary search. Returns -1 if no block passes. */
  private lastIndexWhere(passes: (block: Block) => boolean): number {
    let low = 0;
    let high = this.blocks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (passes(this.blocks[middle]!)) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  private rowsOf(block: Block): readonly Row[] {
    this.requireCurrent();
    if (block.rows !== null) return block.rows;
    if (this.cached?.block !== block)
      this.cached = {
        block,
        rows: parseStored(storedRows, this.file.read(block.position, block.length).toString(), 'differences'),
      };
    return this.cached.rows;
  }

  private requireCurrent(): void {
    if (this.isDiscarded)
      throw new ApiError(
        'BAD_REQUEST',
        'The comparison got new rules or expired in the meantime; try again.',
      );
  }
}
