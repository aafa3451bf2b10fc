import type { HistoryReader, ReadChange } from '@/lib/data/history/reader';

/** Ids that a second gives out at most. */
const nearEnough = 2_048_000;

/** The newest block below an id that says when it was: what was found behind a gap has no zxid. */
function blockBelow(history: HistoryReader, before: number): readonly ReadChange[] {
  for (const some of history.find({ before })) {
    const known = some.filter(({ zxid }) => zxid !== 0n);
    if (known.length > 0) return known;
  }
  return [];
}

/**
 * An id above all changes of a transaction, and not far above them. Blocks do not list transactions, but both ids and zxids grow: a few
 * blocks tell where it is.
 */
export function idAfter(history: HistoryReader, zxid: bigint): number {
  let [low, high, next] = [0, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER];
  while (high - low > nearEnough) {
    const later = blockBelow(history, next).filter((change) => change.zxid > zxid);
    const block = later.at(-1);
    if (block === undefined) {
      if (next === high) return high;
      low = next;
    } else {
      const [first] = blockBelow(history, block.id);
      high = block.id;
      if (first === undefined || first.zxid <= zxid) return high;
    }
    next = low + Math.floor((high - low) / 2);
  }
  return high;
}
