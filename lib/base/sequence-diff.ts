/**
 * Compares sequences in bounded time. Myers' algorithm finds few differences exactly, however long and repetitive the sequences are. Many
 * differences are first split at unique items, as in a patience diff. Pure.
 */

/** A range of the old sequence, and the range of the new one that replaces it. */
export type Hunk = [fromA: number, toA: number, fromB: number, toB: number];

type Sequence = readonly string[];
export type SequenceDiff = (a: Sequence, b: Sequence) => Hunk[];

const distanceMax = 1_000;

/** A path through both sequences. Its last edit starts at the end of `previous`. */
interface Path {
  readonly x: number;
  readonly y: number;
  readonly isRemoval: boolean;
  readonly previous: Path | undefined;
}

function hunksOf(end: Path): Hunk[] {
  const hunks: Hunk[] = [];
  for (let path = end; path.previous !== undefined; path = path.previous) {
    const { x, y } = path.previous;
    const [toA, toB] = path.isRemoval ? [x + 1, y] : [x, y + 1];
    const next = hunks.at(-1);
    if (next?.[0] === toA && next[2] === toB) {
      next[0] = x;
      next[2] = y;
    } else hunks.push([x, toA, y, toB]);
  }
  return hunks.reverse();
}

/** Null if it would take too long. */
function shortestDiff(
  a: Sequence,
  b: Sequence,
  [fromA, toA, fromB, toB]: Hunk,
  budget: { steps: number },
): Hunk[] | null {
  let paths: Path[] = [];
  for (let distance = 0; distance <= distanceMax && (distance === 0 || budget.steps > 0); distance += 1) {
    const longer: Path[] = [];
    for (let removals = 0; removals <= distance; removals += 1) {
      const isRemoval = removals > 0 && paths[removals - 1]!.x >= (paths[removals]?.x ?? 0);
      const previous = paths[isRemoval ? removals - 1 : removals];
      let x = previous === undefined ? fromA : previous.x + Number(isRemoval);
      let y = previous === undefined ? fromB : previous.y + Number(!isRemoval);
      for (budget.steps -= 1; x < toA && y < toB && a[x] === b[y]; x += 1, y += 1) budget.steps -= 1;
      const path = { x, y, isRemoval, previous };
      if (x === toA && y === toB) return hunksOf(path);
      longer.push(path);
    }
    paths = longer;
  }
  return null;
}

/** An item that is repeated has the position -1. */
function positionsOf(items: Sequence): Map<string, number> {
  const positions = new Map<string, number>();
  items.forEach((item, index) => positions.set(item, positions.has(item) ? -1 : index));
  return positions;
}

type Anchor = { readonly x: number; readonly y: number; readonly previous: Anchor | undefined };

/** The ranges between the longest chain of unique items that both sequences have in the same order. */
function rangesBetweenAnchors(a: Sequence, b: Sequence): Hunk[] {
  const inB = positionsOf(b);
  const chains: Anchor[] = [];
  for (const [item, x] of positionsOf(a)) {
    const y = inB.get(item) ?? -1;
    if (x < 0 || y < 0) continue;
    let low = 0;
    let high = chains.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (chains[middle]!.y < y) low = middle + 1;
      else high = middle;
    }
    chains[low] = { x, y, previous: chains[low - 1] };
  }
  const ranges: Hunk[] = [];
  for (
    let end: Anchor | undefined = { x: a.length, y: b.length, previous: chains.at(-1) };
    end !== undefined;
    end = end.previous
  )
    ranges.push([(end.previous?.x ?? -1) + 1, end.x, (end.previous?.y ?? -1) + 1, end.y]);
  return ranges.reverse();
}

/** Leaves out the equal items at both ends, so that even a coarse hunk begins with a difference. */
function trimmed(a: Sequence, b: Sequence, range: Hunk): Hunk {
  let [fromA, toA, fromB, toB] = range;
  for (; fromA < toA && fromB < toB && a[fromA] === b[fromB]; fromA += 1) fromB += 1;
  for (; fromA < toA && fromB < toB && a[toA - 1] === b[toB - 1]; toA -= 1) toB -= 1;
  return [fromA, toA, fromB, toB];
}

/** All calls of the returned function share one budget. When that is used up, the hunks are still correct, but larger. */
export function boundedDiff(steps = 10_000_000): SequenceDiff {
  const budget = { steps };
  return (a, b) =>
    shortestDiff(a, b, [0, a.length, 0, b.length], budget) ??
    rangesBetweenAnchors(a, b).flatMap(
      (range) => shortestDiff(a, b, range, budget) ?? [trimmed(a, b, range)],
    );
}
