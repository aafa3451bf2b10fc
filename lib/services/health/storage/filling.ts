import type { Volume } from '@/lib/store/files/reserve';

/** Decides whether a disk will soon be full. Pure. */

export interface Filling {
  readonly cause: 'space' | 'inodes' | 'trend';
  /** For a trend, the hours until the disk is full. */
  readonly hours: number | null;
}

/** The default budget leaves more than this free. A large disk with gigabytes free is not at risk. */
const lowShare = 0.2;
const lowBytesMax = 2 ** 30;
const lowInodeShare = 0.1;
const lowInodesMax = 1_000;
const horizonHours = 6;
const trendMinutesMin = 30;
/** A warning ends only with this much more room than began it, so that it does not flap. */
const endFactor = 1.1;

/** Uses the slowest third, so that one large file is not a trend. */
function hoursLeft(freeByMinute: readonly number[]): number {
  const third = Math.floor((freeByMinute.length - 1) / 3);
  if (3 * third < trendMinutesMin) return Infinity;
  const before = (thirds: number): number => freeByMinute.at(-1 - thirds * third)!;
  const lossPerMinute = Math.min(...[0, 1, 2].map((index) => before(index + 1) - before(index))) / third;
  return lossPerMinute > 0 ? before(0) / lossPerMinute / 60 : Infinity;
}

/** Whether there are too few readings for a trend, and they do not rule one out. */
export function mayBecomeTrend(freeByMinute: readonly number[]): boolean {
  const minutes = freeByMinute.length - 1;
  if (minutes >= trendMinutesMin) return false;
  if (minutes < 1) return true;
  const free = freeByMinute.at(-1)!;
  const lossPerHour = (60 * (freeByMinute[0]! - free)) / minutes;
  return lossPerHour * endFactor * horizonHours > free;
}

export function fillingOf(
  volume: Volume,
  freeByMinute: readonly number[],
  wasFilling: boolean,
): Filling | null {
  const { totalBytes, freeBytes, inodes } = volume;
  const factor = wasFilling ? endFactor : 1;
  if (freeBytes < factor * Math.min(lowShare * totalBytes, lowBytesMax))
    return { cause: 'space', hours: null };
  if (inodes !== null && inodes.free < factor * Math.min(lowInodeShare * inodes.total, lowInodesMax))
    return { cause: 'inodes', hours: null };
  const hours = hoursLeft(freeByMinute);
  return hours < factor * horizonHours ? { cause: 'trend', hours: Math.ceil(hours) } : null;
}
