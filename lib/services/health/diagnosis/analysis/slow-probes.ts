import { median } from '@/lib/base/median';
import type { Measurement } from '@/lib/services/core/latency/measurements';

/** Finds slow writes in the results of the latency probe, for members that count no writes or too few. Pure. */

/** One member's recent results, oldest first. */
export interface ProbeSeries {
  readonly member: string;
  readonly kind: 'write' | 'sync';
  readonly measurements: readonly Measurement[];
}

export interface SlowProbes {
  readonly since: number;
  /** The median of the last slow results, and their number. */
  readonly value: number;
  readonly count: number;
}

/** The results of one sample. */
type Sample = readonly Measurement[];

const samplesCompared = 3;

/** Replays the samples. `opens` and `closes` get the last ones, oldest first. */
function slowSince(
  all: readonly Measurement[],
  slowMs: number,
  opens: (last: readonly Sample[]) => boolean,
  closes: (last: readonly Sample[]) => boolean,
): SlowProbes | null {
  const samples = [...Map.groupBy(all, ({ sample }) => sample)].sort(([left], [right]) => left - right);
  let found: SlowProbes | null = null;
  for (let end = 1; end <= samples.length; end += 1) {
    const last = samples.slice(Math.max(0, end - samplesCompared), end).map(([, results]) => results);
    const slow = last.flat().filter(({ ms }) => ms >= slowMs);
    if (found === null ? !opens(last) : closes(last)) found = null;
    else {
      const since: number = found?.since ?? Math.min(...slow.map(({ from }) => from));
      found = { since, value: median(slow.map(({ ms }) => ms))!, count: slow.length };
    }
  }
  return found;
}

/** Judges one member's write probes. */
export function slowWriteProbes(measurements: readonly Measurement[], slowMs: number): SlowProbes | null {
  const reach = (last: readonly Sample[], count: number, leastMs: number) =>
    last.length >= count && last.slice(-count).every((sample) => sample.some(({ ms }) => ms >= leastMs));
  const areBelow = (last: readonly Sample[], count: number, limitMs: number) =>
    last.slice(-count).every((sample) => sample.every(({ ms }) => ms < limitMs));
  return slowSince(
    measurements,
    slowMs,
    (last) => reach(last, 3, slowMs) || reach(last, 2, 2 * slowMs),
    (last) => areBelow(last, 1, slowMs / 2) || areBelow(last, 2, slowMs),
  );
}

/** From this many syncs in two samples, one more must be slow, and two samples without a slow one are conclusive. */
const manySyncs = 8;

/**
 * Judges the syncs of all members together. A sync waits only if it meets a write, and only for the rest of it, so most
 * syncs may be quick while every write is slow.
 */
export function slowSyncs(measurements: readonly Measurement[], slowMs: number): SlowProbes | null {
  const slowCounts = (last: readonly Sample[]) =>
    last.map((sample) => sample.filter(({ ms }) => ms >= slowMs).length).filter((count) => count > 0);
  const areMany = (last: readonly Sample[]) => last.slice(-2).flat().length >= manySyncs;
  return slowSince(
    measurements,
    slowMs,
    (last) => {
      const counts = slowCounts(last);
      return counts.length >= 2 && counts.reduce((sum, count) => sum + count) >= (areMany(last) ? 3 : 2);
    },
    (last) => slowCounts(areMany(last) ? last.slice(-2) : last).length === 0,
  );
}
