import type { MemberView, OverviewResponse } from '@/lib/api/overview';

const epochShift = 32n;
const counterMask = 0xffff_ffffn;

type Lag =
  | { readonly kind: 'inStep' }
  | { readonly kind: 'behind'; readonly by: bigint }
  | { readonly kind: 'otherEpoch' };

/** Returns how far a zxid is behind the newest, or null if unknown. Counters are comparable only within one epoch. */
export function lagOf(zxid: string | null, newest: string | null): Lag | null {
  if (zxid === null || newest === null) return null;
  const own = BigInt(zxid);
  const top = BigInt(newest);
  if (own >= top) return { kind: 'inStep' };
  // A new leader reports its new epoch before the first write, while a synced follower still reports the last write.
  if ((top & counterMask) === 0n) return { kind: 'inStep' };
  if (own >> epochShift !== top >> epochShift) return { kind: 'otherEpoch' };
  return { kind: 'behind', by: top - own };
}

/** Members are probed at different times, so a lag below this still counts as in sync. */
export const lagToleranceMs = 1_000;

/** Returns a member's lag, allowing for the time at which it was probed. */
export function lagOfMember(
  { zxid, lag }: Pick<MemberView, 'zxid' | 'lag'>,
  newest: string | null,
): Lag | null {
  const distance = lagOf(zxid, newest);
  const isWithinTolerance = lag === null || (!lag.atLeast && lag.ms < lagToleranceMs);
  return distance?.kind === 'behind' && isWithinTolerance ? { kind: 'inStep' } : distance;
}

export function newestZxid(zxids: readonly (string | null)[]): string | null {
  return zxids.reduce<string | null>((best, zxid) => {
    if (zxid === null) return best;
    return best === null || BigInt(zxid) > BigInt(best) ? zxid : best;
  }, null);
}

/** Returns the zxid that members are compared with. Null if they are not one ensemble. */
export function referenceZxid({
  members,
  problems,
}: Pick<OverviewResponse, 'members' | 'problems'>): string | null {
  return problems.some(({ kind }) => kind === 'strangers')
    ? null
    : newestZxid(members.map(({ zxid }) => zxid));
}

export function epochTextOf(zxid: string | null): string | null {
  return zxid === null ? null : String(BigInt(zxid) >> epochShift);
}

/** Returns a member's epoch: the newest epoch if it is in sync (even with no writes yet), or else that of its zxid. */
export function epochIn(zxid: string | null, newest: string | null): string | null {
  return epochTextOf(lagOf(zxid, newest)?.kind === 'inStep' ? newest : zxid);
}
