import type { CriterionReason } from '@/lib/api/health-criteria';
import type { ProblemOf } from '@/lib/api/problems';
import { participantIds } from '@/lib/services/core/probes/membership/ensemble-config';
import { observed, servingRole, votingFollowers } from '@/lib/services/core/probes/quorum/observations';
import { reportsList } from '@/lib/services/core/probes/membership/own-list';
import type { Availability, JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { asAbsence } from './missing-members';
import { outageProblem } from './outages';

/** Reports what the members' own server lists mean for fault tolerance, and addresses that they no longer have. Pure. */

function listEvidence({ name, list }: JudgedMember) {
  if (!list?.config) return null;
  const { config, source, at } = list;
  const weighted = (id: string) =>
    config.groups.size === 0 ? id : `${id} (×${config.weights.get(id) ?? 1})`;
  return observed('ownVoters', name, source, at, { voters: participantIds(config).map(weighted).join(', ') });
}

type ListKind = 'neededVoter' | 'twoQuorums';

export const unsafeLists: ProblemDetector<ListKind> = ({ availability, now }) => {
  const { risk } = availability.lists;
  if (risk === null || availability.quorum.writes !== 'yes') return [];
  const { needed, split, isCertain } = risk;
  const serving = availability.members.filter(({ presence }) => presence === 'serving');
  const common = {
    tone: 'warn',
    since: Math.max(...serving.map(({ row }) => row.starts.at(-1) ?? row.since)),
    evidence: evidenceOf(serving.map(listEvidence)),
  } as const;
  const found: ProblemOf<ListKind>[] = [];
  if (needed.length > 0) {
    const words = { members: needed.join(', '), known: isCertain ? 'yes' : 'no' };
    const member = needed.length === 1 ? needed[0]! : null;
    found.push(
      outageProblem(now, { kind: 'neededVoter', ...common, member, value: needed.length, isCertain, words }),
    );
  }
  // Members that the console does not see cannot prevent a split, but an outdated list can make it up.
  if (split !== null && serving.every(({ list }) => list?.isCertain !== false)) {
    const words = { own: split[0]!.join(', '), others: split[1]!.join(', ') };
    found.push(outageProblem(now, { kind: 'twoQuorums', ...common, value: split.length, words }));
  }
  return found;
};

export const formerMembers: ProblemDetector<'notInEnsemble'> = ({ availability, chroot, now }) => {
  const { members, corrected } = availability;
  return members
    .filter(({ isRemoved }) => isRemoved)
    .map((one) => {
      // A new member also serves like this until reconfig adds it, which needs no alert.
      const serves = servingRole(one) !== null;
      return outageProblem(now, {
        kind: 'notInEnsemble',
        tone: serves ? 'note' : 'warn',
        member: one.name,
        since: one.quietSince ?? one.row.since,
        words: { connect: `${corrected.join(',')}${chroot}`, serves: serves ? 'yes' : 'no' },
        evidence: evidenceOf([one.contact, ...members.filter((other) => other !== one).map(listEvidence)]),
      });
    });
};

/** An election or a restart takes less. */
const missingForMs = 20_000;

type Shortage = Pick<ProblemOf<'unlistedDown'>, 'since' | 'value' | 'against' | 'words'> & {
  readonly at: number;
};

/** Without a reported number of voters, the followers that the leader has counted in its term are known to be some. */
function shortageBehindAddress({ members, quorum }: Availability): Shortage | null {
  const counts = members.flatMap(({ row }) => row.reading?.shared?.count ?? []);
  const [count] = counts.sort((left, right) => right.at - left.at);
  if (count === undefined) return null;
  const { at, since, followers, highest } = count;
  const against = quorum.voters ?? highest + 1;
  return { at, since, value: against - 1 - followers, against, words: { shared: 'yes' } };
}

function shortageAtLeader({ quorum, members, leaders }: Availability): Shortage | null {
  const leader = members.find((one) => servingRole(one) === 'leader' && one.row.sharedAt === null);
  const count = leader === undefined ? null : votingFollowers(leader.row.reading!);
  if (count === null || leaders.length > 1 || quorum.voters === null) return null;
  const listed = members.filter(({ isRemoved, served }) => !isRemoved && served?.role !== 'observer');
  const absent = listed.filter(({ presence }) => presence !== 'serving');
  const missing = quorum.voters - (quorum.votersUp ?? 0) - (quorum.votersUnknown ?? 0);
  // A listed member may answer and still be missing from the count.
  const value = Math.min(missing - absent.length, quorum.voters - listed.length);
  const { readings, contact } = leader!;
  const before = readings.findLastIndex((one) => (votingFollowers(one) ?? Infinity) > count);
  return { at: contact.at, since: readings[before + 1]?.at ?? contact.at, value, against: quorum.voters };
}

/** Only the leader's count shows that a voter is missing which the connection string does not name. */
export const unlistedVotersDown: ProblemDetector<'unlistedDown'> = (facts) => {
  const { availability, now } = facts;
  if (availability.quorum.writes !== 'yes') return [];
  const isShared = availability.members.every(({ row }) => row.sharedAt !== null);
  const shortage = isShared ? shortageBehindAddress(availability) : shortageAtLeader(availability);
  if (shortage === null) return [];
  const { at, ...figures } = shortage;
  if (figures.value <= 0 || at - figures.since < missingForMs) return [];
  const evidence = evidenceOf(availability.evidence);
  return [asAbsence(outageProblem(now, { kind: 'unlistedDown', ...figures, evidence }), facts)];
};

export function checkTolerance({ availability: { quorum, members, lists } }: Facts): CriterionReason {
  const { mode, canLose, canLoseAtLeast = 0, voters, votersUp } = quorum;
  if (mode === 'standalone') return 'singleServer';
  if (canLose === 0) return votersUp === voters && lists.risk === null ? 'noSpareByDesign' : 'noSpareVoter';
  if (lists.state === 'pending') return 'listsPending';
  if (canLose === null && canLoseAtLeast === 0) return 'votersUnverified';
  const seesDisks = members.every(({ served }) => served === null || served.fsyncCount !== null);
  if (lists.state !== 'unread') return seesDisks ? 'listsAllow' : 'disksAssumed';
  const couldRead = members.some(({ served }) => served !== null && reportsList(served));
  return couldRead ? 'listsUnread' : 'listsAssumed';
}
