import type { Conclusion } from './quorum-conclusion';
import { servesWrites } from './quorum-serving';
import { groupsOf, majorityOf, type Voters } from './voters';

/** Concludes how many voters are in sync behind shared addresses, while one of them serves. Only the leader can count them. Pure. */

export function behindSharedAddress(voters: Voters): Conclusion {
  const { members, synced, reported, config, count } = voters;
  const hasMajority = config !== null && groupsOf(voters) === null;
  const counted = synced && Math.min(count, synced.values.count + 1);
  const least = counted ?? (hasMajority ? majorityOf(voters) : 1);
  const hasFigure = counted !== null && reported !== null && groupsOf(voters) === null;
  const canLose = hasFigure ? Math.max(0, counted - majorityOf(voters)) : null;
  return {
    writes: 'yes',
    holds: true,
    least,
    most: counted ?? Math.max(least, count),
    canLose,
    canLoseAtLeast: canLose ?? 0,
    verifiedIds: 0,
    restsOnCount: counted !== null,
    memberConclusions: members.map((one) => ({
      presence: servesWrites(one)
        ? 'serving'
        : one.row.reading?.role === 'looking'
          ? 'notServing'
          : 'unknown',
      because: one.session === null ? [] : [one.session],
    })),
    proof: null,
  };
}
