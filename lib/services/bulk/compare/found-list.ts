import 'server-only';
import { z } from 'zod';
import {
  comparisonLists,
  unreadReasons,
  type DifferenceRow,
  type DifferencesQuery,
} from '@/lib/api/comparisons';
import { ApiError } from '@/lib/api/errors';
import { parseStored } from '@/lib/base/stored-json';
import type { ScratchFile } from '@/lib/data/backup/scratch-file';
import { differencePart } from '@/lib/data/compare/contents';
import { pathSortKey, StoredNode } from '@/lib/data/compare/store/records';
import type { Pair } from '@/lib/data/compare/store/sorted-side';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isDescendant } from '@/lib/protocol/path';

/** The differences of a comparison, in the order of their paths. They are on disk in blocks of JSON, with an index in memory. */

const blockRows = 1_000;
const blockChars = 262_144;

/** Where the left and the right znode are stored. */
export type Positions = readonly [left: number | null, right: number | null];
/** `topChars` is the length of the path of the row that this one is folded into, or 0. */
type Row = readonly [path: string, list: number, bits: number, topChars: number, ...Positions];

export type FoundRow = Omit<DifferenceRow, 'seq' | 'descendants' | 'preview'>;

/** The lowest bits of a row are its parts. The index of its reason, counted from 1, is above the flags. */
const bit = { masked: 1 << differencePart.length, belowIgnored: 2 << differencePart.length };
const reasonShift = differencePart.length + 2;

/** This process wrote the rows, and checking each would slow down a filter over millions. */
const storedRows = z.custom<Row[]>(Array.isArray);

interface Block {
  readonly firstSeq: number;
  /** One bit for each list that has a row here. */
  lists: number;
  /** The same for the rows that are not folded into another. */
  foldedLists: number;
  /** Null once the block is on disk. */
  rows: Row[] | null;
  position: number;
  length: number;
}

function bitsOf({ in: parts, isMasked, isBelowIgnored, why }: FoundRow): number {
  return (
    parts.reduce((sum, part) => sum | (1 << differencePart.indexOf(part)), 0) |
    (isMasked ? bit.masked : 0) |
    (isBelowIgnored ? bit.belowIgnored : 0) |
    (why === undefined ? 0 : (unreadReasons.indexOf(why) + 1) << reasonShift)
  );
}

function rowOf([path, list, bits]: Row, seq: number): DifferenceRow {
  const why = unreadReasons[(bits >> reasonShift) - 1];
  return {
    seq,
    path,
    is: comparisonLists[list]!,
    in: differencePart.filter((_, index) => (bits & (1 << index)) !== 0),
    ...(why && { why }),
    ...((bits & bit.masked) !== 0 && { isMasked: true }),
    ...((bits & bit.belowIgnored) !== 0 && { isBelowIgnored: true }),
  };
}

export class FoundList {
  private readonly blocks: Block[] = [];
  private written = 0;
  private count = 0;
  private lastBlockChars = 0;
  private cached: { readonly block: Block; readonly rows: readonly Row[] } | null = null;
  private isDiscarded = false;
  /** The first row of the latest subtree that only one side has. */
  private top: (Pick<FoundRow, 'path' | 'is'> & { readonly seq: number }) | null = null;
  /** By the `seq` of such rows. */
  private readonly descendants = new Map<number, number>();
  private readonly foldedCounts = { left: 0, right: 0, different: 0, unread: 0 };

  constructor(private readonly file: ScratchFile) {}

  add(row: FoundRow, [left, right]: Positions): void {
    const { path, is } = row;
    let block = this.blocks.at(-1);
    if (block === undefined || block.rows!.length >= blockRows || this.lastBlockChars >= blockChars) {
      block = { firstSeq: this.count + 1, lists: 0, foldedLists: 0, rows: [], position: 0, length: 0 };
      this.blocks.push(block);
      this.lastBlockChars = 0;
    }
    this.count += 1;
    const list = comparisonLists.indexOf(is);
    const topChars = this.fold(row);
    block.rows!.push([path, list, bitsOf(row), topChars, left, right]);
    block.lists |= 1 << list;
    this.lastBlockChars += path.length;
    if (topChars > 0) return;
    block.foldedLists |= 1 << list;
    this.foldedCounts[is] += 1;
  }

  /** Returns the `topChars` of the newest row. */
  private fold({ path, is }: FoundRow): number {
    if (is !== 'left' && is !== 'right') return 0;
    const { top } = this;
    if (top === null || !isDescendant(path, top.path)) {
      this.top = { path, is, seq: this.count };
      return 0;
    }
    if (top.is !== is) return 0;
    this.descendants.set(top.seq, (this.descendants.get(top.seq) ?? 0) + 1);
    return top.path.length;
  }

  /** The number of rows of a folded list, or of all. */
  foldedCount(is: DifferencesQuery['is']): number {
    const { foldedCounts: counts } = this;
    return is === undefined ? counts.left + counts.right + counts.different + counts.unread : counts[is];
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

  async page(query: DifferencesQuery, isBackwards = false): Promise<DifferenceRow[]> {
    const { is, text, below, after, limit } = query;
    const lists = is === undefined ? -1 : 1 << comparisonLists.indexOf(is);
    const wanted = text?.toLowerCase() ?? '';
    const isWanted = (path: string): boolean => wanted === '' || path.toLowerCase().includes(wanted);
    const isFolded = query.fold === '1';
    const step = isBackwards ? -1 : 1;
    const slice = new TimeSlice();
    const found: DifferenceRow[] = [];
    const [first, last] = this.blocksOf(below ?? '/');
    const start = isBackwards ? Math.min(last, this.indexOf(after)) : Math.max(first, this.indexOf(after));
    for (let at = start; at >= first && at <= last && found.length < limit; at += step) {
      const block = this.blocks[at]!;
      if (((isFolded && wanted === '' ? block.foldedLists : block.lists) & lists) === 0) continue;
      await slice.yieldIfDue();
      const matches: DifferenceRow[] = [];
      this.rowsOf(block).forEach((row, index) => {
        const seq = block.firstSeq + index;
        const [path, list, , topChars] = row;
        if ((isBackwards ? seq >= after : seq <= after) || ((1 << list) & lists) === 0) return;
        if (!isWanted(path) || (below !== undefined && !isDescendant(path, below))) return;
        // A filter also finds a znode inside a subtree whose own row it hides.
        if (isFolded && topChars > 0 && isWanted(path.slice(0, topChars))) return;
        const descendants = isFolded ? this.descendants.get(seq) : undefined;
        matches.push(descendants === undefined ? rowOf(row, seq) : { ...rowOf(row, seq), descendants });
      });
      found.push(...(isBackwards ? matches.reverse() : matches));
    }
    this.requireCurrent();
    return found.slice(0, limit);
  }

  /** Returns the first and the last block that can have rows of a subtree. */
  private blocksOf(root: string): readonly [first: number, last: number] {
    if (root === '/') return [0, this.blocks.length - 1];
    const key = pathSortKey(root);
    return [Math.max(0, this.blockAt(key)), this.blockAt(`${key}\u0002`)];
  }

  private blockAt(key: string): number {
    return this.lastIndexWhere((block) => pathSortKey(this.rowsOf(block)[0]![0]) <= key);
  }

  find(path: string): DifferenceRow | null {
    const block = this.blocks[this.blockAt(pathSortKey(path))];
    if (block === undefined) return null;
    const rows = this.rowsOf(block);
    const index = rows.findIndex((row) => row[0] === path);
    return index < 0 ? null : rowOf(rows[index]!, block.firstSeq + index);
  }

  /** Returns the znodes of one of this list's rows. */
  pair({ seq }: DifferenceRow): Pair {
    const block = this.blocks[this.indexOf(seq)]!;
    const [path, , , , left, right] = this.rowsOf(block)[seq - block.firstSeq]!;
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
