import type { MemberView, OverviewResponse } from './overview';

/** Counts the members that are up for every page, so that the count agrees with the verdict's count of voters. */

export interface MembersUp {
  readonly up: number;
  /** The members of the connection string, without those that were removed from the ensemble. */
  readonly count: number;
  /** More may be up. */
  readonly isLowerBound: boolean;
}

type CountedMember = Pick<MemberView, 'name' | 'up' | 'presence'>;

export function membersUpOf(all: readonly CountedMember[], quorum: OverviewResponse['quorum']): MembersUp {
  const members = all.filter(({ name }) => quorum.removed?.includes(name) !== true);
  const { mode, voters, votersUp, votersUnknown, observers, observersUp, observersUnlisted = 0 } = quorum;
  const result = (up: number): MembersUp => ({
    up,
    count: members.length,
    isLowerBound: votersUnknown !== undefined && up < members.length,
  });
  if (mode !== 'ensemble')
    return result(members.filter(({ up, presence }) => up || presence === 'serving').length);
  const counted = (votersUp ?? 0) + (observersUp ?? 0);
  // The leader reports how many voters are in sync, not which. That count fits only if all voters are listed here.
  const areAllListed = voters !== null && voters + (observers ?? 0) - observersUnlisted === members.length;
  if (areAllListed && quorum.unlisted.length === observersUnlisted) return result(counted);
  // The same rule as for `votersUp`: without a leader, a member is up if it is running.
  const wanted = members.some(({ presence }) => presence === 'serving') ? 'serving' : 'notServing';
  // Two members with one id count once, and a standalone server does not count.
  return result(Math.min(counted, members.filter(({ presence }) => presence === wanted).length));
}
