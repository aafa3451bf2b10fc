import type { StartAdvice } from '@/lib/api/recovery';
import { dayMs } from '@/lib/base/duration';
import { planStart, type Voter } from '@/lib/data/recovery/election';
import { epochOf } from '@/lib/protocol/zxid';
import type { Continuity } from './continuity';
import type { EnsembleLayout } from './layout';
import { hasLostData, type OutageRecord } from './record';

/** Decides what must happen before a member is started or repaired. Alerts and all pages use this result. Pure. */

export interface Observed {
  readonly layout: EnsembleLayout;
  readonly record: OutageRecord;
  readonly continuity: Continuity;
}

export interface AdvisedMember {
  readonly name: string;
  readonly isServing: boolean;
}

export const isStandalone = ({ layout, record }: Pick<Observed, 'layout' | 'record'>): boolean => {
  const names = Object.keys(layout.members);
  return names.length === 1 && record.served[names[0]!]?.role === 'standalone';
};

/** Returns the advice for each of the `members` that does not serve. */
export function startAdviceOf(
  observed: Observed,
  members: readonly AdvisedMember[],
  now: number,
): Record<string, StartAdvice> {
  const { layout, record, continuity } = observed;
  const hasLeader = members.some(({ isServing }) => isServing);
  // A session can show that a member serves, but not which history.
  const isWatched = continuity.lastServings.values().some(({ meanwhile }) => meanwhile === 'serving');
  const isComplete = !(hasLostData(record) && now - record.last!.end.at < dayMs);
  // Observers count too: they have no vote, but can have the only copy. No order is taken from this plan.
  const voters = members.map(({ name, isServing }): Voter & AdvisedMember => {
    const zxid = continuity.lastServings.get(name)?.zxid ?? 0n;
    // Without a leader, the disks decide the election, and the console cannot see them.
    const isSeen = isServing || (hasLeader && isWatched && continuity.inHistory?.has(name) === true);
    const data = { vote: { epoch: epochOf(zxid), zxid }, isComplete, needsResync: false };
    return { name, isServing, state: isServing ? 'serving' : 'stopped', data: isSeen ? data : null };
  });
  const { unseen, order } = planStart(voters);
  const forUnseen = !hasLeader ? 'inspect' : order.kind === 'join' ? 'compare' : 'rebuild';
  // A standalone server syncs from no other, and zkData cannot read Keeper's files.
  const isExempt = layout.isKeeper || isStandalone(observed);
  return Object.fromEntries(
    voters
      .filter(({ isServing }) => !isServing)
      .map((one) => [one.name, unseen.includes(one) && !isExempt ? forUnseen : 'start']),
  );
}
