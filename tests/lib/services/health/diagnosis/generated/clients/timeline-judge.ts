import { isOutage, unionOf } from '@/lib/services/core/probes/impact/episodes';
import type { Impact } from '@/lib/services/core/probes/impact/record';
import { timeOf } from '../observer';

/** Compares a cluster's timeline with what its simulated clients experienced. Unknown is always allowed. */

/** The seconds of each state. */
export type Shares = Record<'worked' | 'failed' | 'unknown', number>;

interface Experience {
  /** The seconds in which no client could complete a write. */
  readonly downSeconds: readonly number[];
  /** The seconds in which the writer waited, perhaps only for its own member. */
  readonly waitSeconds: readonly number[];
  readonly from: number;
  readonly to: number;
}

const limitSeconds = 30;
/** The console dates a change to the middle between two readings. */
const errorSeconds = 6;

const at = (now: number): number => timeOf({ now });

/** Returns the first period that the timeline gets wrong, or null. */
export function wrongPeriod(
  { episodes, observed }: Impact,
  experience: Experience,
  shares: Shares,
): string | null {
  const outages = unionOf(episodes.filter(isOutage));
  const down = new Set(experience.downSeconds);
  const troubled = new Set([...down, ...experience.waitSeconds]);
  let wronglyWorked = 0;
  let wronglyFailed = 0;
  for (let second = experience.from; second < experience.to; second += 1) {
    const covers = ({ from, to }: (typeof observed)[number]) => from <= at(second) && at(second) < to;
    const state = !observed.some(covers) ? 'unknown' : outages.some(covers) ? 'failed' : 'worked';
    shares[state] += 1;
    wronglyWorked = state === 'worked' && down.has(second) ? wronglyWorked + 1 : 0;
    wronglyFailed = state === 'failed' && !troubled.has(second) ? wronglyFailed + 1 : 0;
    if (wronglyWorked >= limitSeconds) return `worked until ${second} s, although no client could`;
    if (wronglyFailed > (troubled.size === 0 ? 0 : errorSeconds))
      return `failed at ${second} s, although the clients worked`;
  }
  return null;
}
