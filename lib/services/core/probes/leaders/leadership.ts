import type { LeaderTerm } from '@/lib/api/overview';
import { isInFuture } from '@/lib/base/clock-history';
import type { ProbeReading } from '../readings/reading';

/**
 * Derives leader terms from readings. A leader that allows mntr reports when its term began and how long the ensemble
 * was leaderless before. For other leaders, the times come from the probes and are marked as inexact.
 */

/** A longer gap between observations means that the console was away, not that the ensemble was leaderless. */
const observedGapMaxMs = 300_000;
/** The tolerance between two reports of a term's start, for clock skew and probe duration. */
const sameTermMs = 3_000;

/** A deposed leader that can be reached notices within this time. */
const deposedMaxMs = 30_000;

export interface LeadershipState {
  /** The newest term. Its `to` is null while it continues. */
  readonly term: LeaderTerm | null;
  /** When its leader was last seen leading. */
  readonly seenAt: number;
}

export const noLeadership: LeadershipState = { term: null, seenAt: 0 };

function parseEpoch(zxid: string | null): number | null {
  // not wide: the epoch is the upper 32 bits.
  return zxid === null ? null : Number(BigInt(zxid) >> 32n);
}

/**
 * Processes one reading. `leaderlessMs` is the leaderless time that the member reports before its term, or null. If the
 * reading starts a new term, `closed` is the previous one with its end time.
 */
export function observe(
  state: LeadershipState,
  member: string,
  reading: ProbeReading,
  leaderlessMs: number | null,
): { readonly state: LeadershipState; readonly closed: LeaderTerm | null } {
  const { term } = state;
  if (!reading.up || reading.role !== 'leader') {
    if (term === null || term.leader !== member || term.to !== null) return { state, closed: null };
    return { state: { ...state, term: { ...term, to: state.seenAt } }, closed: null };
  }
  const epoch = parseEpoch(reading.zxid);
  if (term !== null && epoch !== null && epoch < (term.epoch ?? 0) && isDeposed(term, member, reading))
    return { state, closed: null };
  if (term !== null && isSame(term, member, epoch, reading)) {
    // The stored term began while the clock was ahead, so start it again.
    if (isInFuture(term.from, reading.at)) return begin(noLeadership, member, epoch, reading, null);
    return {
      state: { term: { ...term, epoch: epoch ?? term.epoch, to: null }, seenAt: reading.at },
      closed: null,
    };
  }
  return begin(state, member, epoch, reading, leaderlessMs);
}

/** A leader in an older epoch was cut off and has not noticed yet, unless the ensemble began again with older data. */
function isDeposed(term: LeaderTerm, member: string, { at, leaderUptimeMs }: ProbeReading): boolean {
  if (term.to === null && term.leader !== member) return true;
  if (leaderUptimeMs !== null) return at - leaderUptimeMs <= term.from;
  return term.to === null || at - term.to < deposedMaxMs;
}

function isSame(term: LeaderTerm, member: string, epoch: number | null, reading: ProbeReading): boolean {
  if (term.leader !== member) return false;
  // An equal epoch is not always the same term: members that lost their data use the same epochs again.
  const isElectedAgain =
    term.to !== null && reading.at - (reading.leaderUptimeMs ?? Infinity) > term.to + sameTermMs;
  if (term.epoch !== null && epoch !== null) return term.epoch === epoch && !isElectedAgain;
  if (reading.leaderUptimeMs === null || !term.fromExact) return true;
  return Math.abs(reading.at - reading.leaderUptimeMs - term.from) < sameTermMs;
}

function begin(
  { term: last, seenAt }: LeadershipState,
  leader: string,
  epoch: number | null,
  reading: ProbeReading,
  measured: number | null,
): { readonly state: LeadershipState; readonly closed: LeaderTerm | null } {
  const fromExact = reading.leaderUptimeMs !== null;
  const from = reading.at - (reading.leaderUptimeMs ?? 0);
  // If terms were missed, the gap before this one is unknown.
  const follows = last !== null && (epoch === null || last.epoch === null || epoch === last.epoch + 1);
  const seenGap = follows && from - seenAt <= observedGapMaxMs ? Math.max(0, from - seenAt) : null;
  const withoutLeaderMs = follows && measured !== null ? measured : seenGap;
  const term: LeaderTerm = {
    leader,
    epoch,
    from,
    fromExact,
    to: null,
    withoutLeaderMs,
    withoutExact: withoutLeaderMs !== null && withoutLeaderMs === measured,
    departure: null,
  };
  const state = { term, seenAt: reading.at };
  if (last === null) return { state, closed: null };
  const exactEnd = term.withoutExact && fromExact ? from - withoutLeaderMs! : null;
  return { state, closed: { ...last, to: exactEnd ?? last.to ?? seenAt } };
}
