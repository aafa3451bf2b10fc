import { minuteMs } from '@/lib/base/duration';

/**
 * Counts the writes that have no row of their own. The history can thin a busy znode between two reads, which moves
 * counts from one change to another. So between two writes in the same minute, their versions give the count.
 */

/** The rows of one znode's writes in a minute: as many as the history keeps whole. */
export const writeRowsMax = 10;

export interface WriteFacts {
  readonly kind: string;
  readonly path: string;
  readonly atMs: number;
  /** The changes just before this one that have no row. */
  readonly merged: number;
  /** The value's version after the change. */
  readonly version: number | undefined;
}

export interface WriteAccessors<Change> {
  readonly factsOf: (change: Change) => WriteFacts;
  readonly withMerged: (change: Change, merged: number) => Change;
}

const isSameMinute = (one: WriteFacts, other: WriteFacts): boolean =>
  Math.floor(one.atMs / minuteMs) === Math.floor(other.atMs / minuteMs);

/** Takes two writes of a znode, with no other kind of change between them. */
export function writesBetween(earlier: WriteFacts, later: WriteFacts): number {
  const count = (later.version ?? NaN) - (earlier.version ?? NaN) - 1;
  return count >= 0 && isSameMinute(earlier, later) ? count : later.merged;
}

/** Takes changes newest first. Of a znode's writes within a minute it keeps the newest, and counts the others. */
export class MergedWrites<Change> {
  readonly kept: Change[] = [];
  private readonly runs = new Map<string, { readonly count: number; readonly index: number }>();

  constructor(
    private readonly accessors: WriteAccessors<Change>,
    private readonly writesMax: number,
  ) {}

  /** Counts the change in a later one. Returns false if it needs a row of its own, which `keep` adds. */
  merge(change: Change): boolean {
    const { factsOf, withMerged } = this.accessors;
    const facts = factsOf(change);
    if (facts.kind === 'gap') this.runs.clear();
    const run = this.runs.get(facts.path);
    if (run === undefined) return false;
    const later = factsOf(this.kept[run.index]!);
    if (facts.kind !== 'set' || !isSameMinute(facts, later)) {
      this.runs.delete(facts.path);
      return false;
    }
    const isMerged = run.count >= this.writesMax;
    const merged = writesBetween(facts, later) + (isMerged ? facts.merged + 1 : 0);
    if (merged !== later.merged) this.kept[run.index] = withMerged(this.kept[run.index]!, merged);
    return isMerged;
  }

  keep(change: Change): void {
    const { kind, path } = this.accessors.factsOf(change);
    const index = this.kept.push(change) - 1;
    if (kind === 'set') this.runs.set(path, { index, count: (this.runs.get(path)?.count ?? 0) + 1 });
  }
}
