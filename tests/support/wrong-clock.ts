import { dayMs, hourMs } from '@/lib/base/duration';
import type { Random } from '../sim/random';

/** Returns how far a wrong clock is ahead of `trueMs`: a little, a month or ten years, or negative down to 1970. */
export function wrongOffset(random: Random, trueMs: number): number {
  const offsets = [3 * hourMs, 30 * dayMs, 3_650 * dayMs, -3 * hourMs, -30 * dayMs, hourMs - trueMs];
  return offsets[random.int(0, offsets.length - 1)]!;
}
