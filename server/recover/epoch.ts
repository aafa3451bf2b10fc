import { RecoverError } from './error';

/**
 * A member refuses each client that has seen a later zxid than its own. So the new epoch must be above all that clients
 * may have seen: those of elections that the source missed, and those of an earlier build from the same source.
 */

/** An epoch has 31 bits. The rest is left for elections. */
export const epochMax = 2_147_000_000;
/** Zxids below 2^53 are exact in the doubles that some clients keep them in. This leaves 65,536 elections. */
export const exactEpochMax = 2 ** 21 - 2 ** 16;
export const epochMarginMin = 10_000;
/** An older source counts as this old, so that a wrong time cannot use up the epochs. */
const earliestMs = Date.UTC(2026, 0, 1);

/**
 * The margin grows with the square root of the source's age: by 50 per minute after an hour, by 10 per minute after a
 * day, and by 30 per hour after a year. A constant rate would be too slow at first, or soon exceed `exactEpochMax`.
 */
export function defaultEpoch(highest: number, lastWriteMs: number, nowMs: number): number {
  const least = highest + epochMarginMin;
  if (least >= epochMax)
    throw new RecoverError(
      'arguments',
      `The source has epoch ${highest}, which is too close to the limit of ${epochMax}. Choose one with --epoch.`,
    );
  const room = (least < exactEpochMax ? exactEpochMax : epochMax) - least;
  const growth = 100 * Math.sqrt(Math.max(nowMs - Math.max(lastWriteMs, earliestMs), 0) / 1000);
  // This approaches `room`, and never reaches it.
  return least + Math.floor((growth * room) / (growth + room));
}

export function checkedEpoch(epoch: number, highest: number): number {
  if (epoch > highest && epoch <= epochMax) return epoch;
  throw new RecoverError(
    'arguments',
    `--epoch must be above the source's highest epoch, ${highest}, and at most ${epochMax}. It is ${epoch}.`,
  );
}
