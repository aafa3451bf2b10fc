import type { Span } from '@/lib/api/availability';
import type { SampleRow } from './fields';
import type { UnevenPoints } from './series';

/** Joins a new cluster's early samples with its stored ones, for the charts. Pure. */

export const earlyEveryMs = 1_000;

export interface EarlyRound {
  readonly at: number;
  /** Members that did not answer have none. */
  readonly rows: readonly SampleRow[];
}

/** A round is missing if two others are further apart than this many intervals. */
const missedFrom = 1.5;

/** Whether a stored round would repeat an early one, or get between two of them. */
function isCovered(at: number, stored: readonly SampleRow[], early: readonly EarlyRound[]): boolean {
  const isRepeated = ({ member, sample: { countedAt } }: SampleRow) =>
    countedAt !== undefined &&
    stored.some((row) => row.member === member && row.sample.countedAt === countedAt);
  return early.some((round) => Math.abs(round.at - at) <= earlyEveryMs || round.rows.some(isRepeated));
}

/** Keeps only the stalls of stored rows, because early samples do not record stalls. */
const stallsOf = (rows: readonly SampleRow[]): SampleRow[] =>
  rows.flatMap(({ sample: { stallMs, probeMs }, ...row }) =>
    stallMs === undefined ? [] : { ...row, sample: { stallMs, probeMs } },
  );

/** Adds a time for each missing round, so that it is drawn as a gap. */
function withMissed(times: readonly number[], to: number, everyMs: number): number[] {
  return times.flatMap((at, index) => {
    const missed = Math.ceil(((times[index + 1] ?? to) - at) / everyMs - missedFrom);
    return Array.from({ length: 1 + Math.max(0, missed) }, (_, step) => at + step * everyMs);
  });
}

/** Returns all rows in time order, and a point for each round in the range. Null if no early round is in the range. */
export function withEarlyRounds(
  stored: readonly SampleRow[],
  early: readonly EarlyRound[],
  { from, to }: Span,
  everyMs: number,
): { rows: SampleRow[]; points: UnevenPoints } | null {
  const isInRange = (at: number) => at >= from && at <= to;
  if (!early.some(({ at }) => isInRange(at))) return null;
  const rounds = early.filter(({ at }) => at <= to);
  const rows = rounds.flatMap((round) => round.rows);
  const times = rounds.map(({ at }) => at);
  for (const [at, round] of Map.groupBy(stored, (row) => row.at)) {
    const isOwnPoint = !isCovered(at, round, rounds);
    rows.push(...(isOwnPoint ? round : stallsOf(round)));
    if (isOwnPoint) times.push(at);
  }
  times.sort((left, right) => left - right);
  return {
    rows: rows.sort((left, right) => left.at - right.at),
    points: { times: withMissed(times.filter(isInRange), to, everyMs), windowMs: everyMs },
  };
}
