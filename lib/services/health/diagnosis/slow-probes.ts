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

/**
 * A sync waits only for the rest of the write that is under way, so its time is anywhere between zero and that of a
 * write. Therefore a problem begins with three waits, and one quick sync does not end it.
 */
const opening = 3;
const closing = { quick: 2, notSlow: 4 };

const timesOf = (measurements: readonly Measurement[]): number[] => measurements.map(({ ms }) => ms);

export function slowProbesOf({ kind, measurements }: ProbeSeries, slowMs: number): SlowProbes | null {
  let start: number | null = null;
  for (let end = opening; end <= measurements.length; end += 1) {
    const last = (count: number) => timesOf(measurements.slice(Math.max(0, end - count), end));
    const areBelow = (count: number, ms: number) => last(count).every((one) => one < ms);
    const leastMs = kind === 'write' ? slowMs : waitedMs;
    if (last(opening).every((ms) => ms >= leastMs) && median(last(opening))! >= slowMs)
      start ??= end - opening;
    else if (areBelow(kind === 'write' ? 1 : closing.quick, waitedMs)) start = null;
    else if (areBelow(kind === 'write' ? closing.quick : closing.notSlow, slowMs)) start = null;
  }
  if (start === null) return null;
  const waits = timesOf(measurements.slice(start)).filter((ms) => ms >= waitedMs);
  const last = waits.slice(-opening);
  return { since: measurements[start]!.from, value: median(last)!, count: last.length };
}
