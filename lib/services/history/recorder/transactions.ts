import type { History } from '@/lib/data/history/joined-history';
import type { ReadChange } from '@/lib/data/history/reader';

/** The maximum number of ids per second. */
const idsPerSecond = 2_048_000;

/** Returns the newest block below an id that has zxids. Changes found after a gap have none. */
function blockBelow(history: History, before: number): readonly ReadChange[] {
  for (const batch of history.find({ before })) {
    const known = batch.filter(({ zxid }) => zxid !== 0n);
    if (known.length > 0) return known;
  }
  return [];
}

/**
 * Returns an id just above all changes of a transaction. Blocks have no index of transactions, but ids and zxids both
 * increase, so a binary search finds it.
 */
export function idAfter(history: History, zxid: bigint): number {
  let low = 0;
  let high = Number.MAX_SAFE_INTEGER;
  let next = Number.MAX_SAFE_INTEGER;
  while (high - low > idsPerSecond) {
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
