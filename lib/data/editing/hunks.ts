import { diffIndices } from 'node-diff3';

/** Finds the differences between two lists, in a time that suits a page also for a megabyte of text. Pure. */

/** The items of `before` from `from` up to `to` became those of `after` from `start` up to `end`. */
export interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly start: number;
  readonly end: number;
}

type Items = readonly string[];

/** The library takes quadratic time on repeated items. Larger ranges are first split at unique items. */
const pairsMax = 4_000_000;
const splitsMax = 4;

export const hunksOf = (before: Items, after: Items): Hunk[] =>
  hunksIn(before, after, { from: 0, to: before.length, start: 0, end: after.length }, splitsMax);

function hunksIn(before: Items, after: Items, range: Hunk, splits: number): Hunk[] {
  let { from, to, start, end } = range;
  for (; from < to && start < end && before[from] === after[start]; from += 1) start += 1;
  for (; from < to && start < end && before[to - 1] === after[end - 1]; to -= 1) end -= 1;
  if (from === to || start === end) return from === to && start === end ? [] : [{ from, to, start, end }];
  const left = before.slice(from, to);
  const right = after.slice(start, end);
  const shift = (hunk: Hunk): Hunk => ({
    from: from + hunk.from,
    to: from + hunk.to,
    start: start + hunk.start,
    end: start + hunk.end,
  });
  let found: Hunk[] = [{ from, to, start, end }];
  if (left.length * right.length <= pairsMax) found = libraryHunks(left, right).map(shift);
  else if (splits > 0) {
    found = libraryHunks(uniqueOnly(left), uniqueOnly(right)).flatMap((hunk) =>
      hunksIn(before, after, shift(hunk), splits - 1),
    );
  }
  if (left.length !== right.length) return found;
  // Among equal items, a replacement can also be read as an insertion here and a deletion there.
  const replaced = replacements(left, right).map(shift);
  return removedBy(replaced) <= removedBy(found) ? replaced : found;
}

const removedBy = (hunks: readonly Hunk[]): number => hunks.reduce((sum, { from, to }) => sum + to - from, 0);

const libraryHunks = <Item>(left: readonly Item[], right: readonly Item[]): Hunk[] =>
  diffIndices(left, right).map(({ buffer1: [from, removed], buffer2: [start, added] }) => ({
    from,
    to: from + removed,
    start,
    end: start + added,
  }));

/** Replaces repeated items with one that matches nothing in another list. */
function uniqueOnly(items: Items): (string | symbol)[] {
  const isRepeated = new Map<string, boolean>();
  for (const item of items) isRepeated.set(item, isRepeated.has(item));
  const repeated = Symbol('repeated');
  return items.map((item) => (isRepeated.get(item) === true ? repeated : item));
}

/** Compares two lists of the same length by position. */
function replacements(left: Items, right: Items): Hunk[] {
  const hunks: Hunk[] = [];
  for (let to = 0; to < left.length; to += 1) {
    const from = to;
    while (left[to] !== right[to]) to += 1;
    if (to > from) hunks.push({ from, to, start: from, end: to });
  }
  return hunks;
}

/** For each item of `after`, returns the index of the item of `before` that it is or replaces, or -1 for an added one. */
export function originsOf(before: Items, after: Items): Int32Array {
  const origins = new Int32Array(after.length).fill(-1);
  const last = { from: before.length, to: before.length, start: after.length, end: after.length };
  let at = 0;
  for (const { from, to, start, end } of [...hunksOf(before, after), last]) {
    for (; at < Math.min(end, start + to - from); at += 1) origins[at] = from + at - start;
    at = end;
  }
  return origins;
}
