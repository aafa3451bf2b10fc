import { median } from '@/lib/base/median';
import { waitedMs, type Measurement } from '@/lib/services/core/latency/measurements';

/** Finds slow writes in the results of the latency probe, for members that count no writes or too few. Pure. */

/** One member's recent results, oldest first. */
export interface ProbeSeries {
  readonly member: string;
  readonly kind: 'write' | 'sync';
  readonly measurements: readonly Measurement[];
}

export interface SlowProbes {
  readonly since: number;
  /** The median of the last results. */
  readonly value: number;
  readonly count: number;
}

/** Two results are enough if both are this many times the threshold. */
const clearFactor = 2;
/** Results this many times quicker than the problem's show that it is over. */
const reliefFactor = 4;
const resultsShown = 3;

const timesOf = (measurements: readonly Measurement[]): number[] => measurements.map(({ ms }) => ms);

const lastWaitsOf = (times: readonly number[]): number[] =>
  times.filter((ms) => ms >= waitedMs).slice(-resultsShown);

/**
 * A sync waits only for the rest of the write that is under way, so its time is anywhere between zero and that of a
 * write. Therefore not every sync has to be slow, and one quick sync does not end the problem.
 */
export function slowProbesOf({ kind, measurements }: ProbeSeries, slowMs: number): SlowProbes | null {
  const times = timesOf(measurements);
  const [leastMs, quickCount] = kind === 'write' ? [slowMs, 1] : [waitedMs, 2];
  let start: number | null = null;
  for (let end = 2; end <= times.length; end += 1) {
    const last = (count: number) => times.slice(Math.max(0, end - count), end);
    const areBelow = (count: number, limitMs: number) => last(count).every((ms) => ms < limitMs);
    if (start !== null) {
      const beforeMs = median(lastWaitsOf(times.slice(start, end - quickCount))) ?? 0;
      const quickMs = Math.min(slowMs, Math.max(waitedMs, beforeMs / reliefFactor));
      if (areBelow(quickCount, quickMs) || areBelow(quickCount + 1, slowMs)) start = null;
    } else if (end >= 3 && Math.min(...last(3)) >= leastMs && median(last(3))! >= slowMs) start = end - 3;
    else if (Math.min(...last(2)) >= clearFactor * slowMs) start = end - 2;
  }
  if (start === null) return null;
  const waits = lastWaitsOf(times.slice(start));
  return { since: measurements[start]!.from, value: median(waits)!, count: waits.length };
}
