import type { OverviewResponse } from '@/lib/api/overview';

/**
 * Estimates a cluster's changes per second from the zxids that the probes already read (each transaction takes one).
 * The rate decides whether a page watches the whole tree by default.
 */

/** Up to this many changes per second, watching the whole tree costs a member almost nothing. */
export const watchAllRateMax = 50;

export interface ZxidReading {
  readonly zxid: bigint;
  readonly at: number;
}

/** The lower 32 bits of a zxid count the leader's changes. The upper bits are its epoch. */
const counterOf = (zxid: bigint): bigint => BigInt.asUintN(32, zxid);
const isSameEpoch = (one: bigint, other: bigint): boolean =>
  one - counterOf(one) === other - counterOf(other);
// not wide: it has 32 bits.
const changesOf = (zxid: bigint): number => Number(counterOf(zxid));

/** Returns the newest zxid that a member reported, with the time of the probe. */
export function newestZxid({ members }: Pick<OverviewResponse, 'members'>): ZxidReading | null {
  let newest: ZxidReading | null = null;
  for (const { up, zxid, probedAt } of members) {
    if (!up || zxid === null) continue;
    const read = BigInt(zxid);
    if (newest === null || read > newest.zxid) newest = { zxid: read, at: probedAt };
  }
  return newest;
}

/**
 * Returns changes per second, or null if unknown. Uses the average since the leader's term or the standalone server
 * started, if that is low enough. Otherwise measures since the first reading.
 */
export function changeRate(
  overview: Pick<OverviewResponse, 'members' | 'terms'>,
  first: ZxidReading | null,
): number | null {
  const newest = newestZxid(overview);
  if (newest === null) return null;
  // The term or the server may have started earlier than we know, so the average is never too low.
  const term = overview.terms.find(({ to }) => to === null);
  const uptimes = overview.members.map(({ uptimeMs }) => uptimeMs ?? 0);
  const elapsedMs = term === undefined ? Math.max(0, ...uptimes) : newest.at - term.from;
  const average = elapsedMs > 0 ? (changesOf(newest.zxid) * 1_000) / elapsedMs : Infinity;
  if (average <= watchAllRateMax) return average;
  if (first === null || newest.at <= first.at || !isSameEpoch(first.zxid, newest.zxid)) return null;
  return ((changesOf(newest.zxid) - changesOf(first.zxid)) * 1_000) / (newest.at - first.at);
}
