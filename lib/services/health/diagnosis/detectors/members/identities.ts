import type { ProblemOf } from '@/lib/api/problems';
import { areDisjoint } from '@/lib/services/core/probes/membership/ensemble-config';
import {
  mayBeSameProcess,
  observed,
  servesInEnsemble,
  servingRole,
} from '@/lib/services/core/probes/quorum/observations';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { withReasoning } from '../../evidence/candidates';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { outageProblem } from './outages';

/** Finds members that are not what the connection string suggests: standalone, of another ensemble, or twins. Pure. */

type Kind = 'strangers' | 'duplicateId';

/** During an election, two members can briefly both be read as leaders. */
const twoLeadersMs = 10_000;
/** The members of one ensemble pass through the same zxids within this time. */
const comparedMs = 60_000;
/** Each member behind a balancer answers within this time. */
const answeredMs = 180_000;

const namesOf = (members: readonly JudgedMember[]): string => members.map(({ name }) => name).join(', ');

function inRoleSince({ readings, row, contact }: JudgedMember): number {
  return readings[readings.findLastIndex(({ role }) => role !== row.reading?.role) + 1]?.at ?? contact.at;
}

/** Returns the lowest and highest recent zxid of a serving member, or null if it has fewer than two readings. */
function zxidRange({ readings, contact }: JudgedMember): readonly [bigint, bigint] | null {
  const zxids = readings
    .filter(({ at }, index) => contact.at - at <= comparedMs || index >= readings.length - 2)
    .flatMap(({ zxid }) => (zxid === null ? [] : [BigInt(zxid)]))
    .sort((left, right) => (left < right ? -1 : 1));
  return contact.kind !== 'serves' || zxids.length < 2 ? null : [zxids[0]!, zxids.at(-1)!];
}

/** Members of one ensemble may reach each other through proxies or other names, so their ids or zxids must conflict too. */
function areUnrelated(one: JudgedMember, other: JudgedMember): boolean {
  const [own, others] = [one, other].map(({ reportedId, report }) => reportedId && report?.membership);
  if (!own || !others || !areDisjoint(own, others)) return false;
  if (one.id === other.id) return true;
  const left = zxidRange(one);
  const right = zxidRange(other);
  return left !== null && right !== null && (left[1] < right[0] || right[1] < left[0]);
}

function otherEnsembles({ availability: { members }, now, logs }: Facts): ProblemOf<Kind>[] {
  const pairs = members.flatMap((one, index) =>
    members.slice(index + 1).flatMap((other) => (areUnrelated(one, other) ? [[one, other] as const] : [])),
  );
  if (pairs.length === 0) return [];
  const named = members.filter((one) => pairs.some((pair) => pair.includes(one)));
  const evidence = pairs
    .slice(0, members.length)
    .map(([one, { name }]) => observed('otherServers', one.name, 'conf', one.report!.at, { other: name }));
  const since = Math.max(...named.map(({ row }) => row.since));
  const words = { members: namesOf(named), alone: 'no' };
  const hypotheses = [{ cause: 'wrongAddress' }, { cause: 'serverLines' }] as const;
  return [withReasoning(outageProblem(now, { kind: 'strangers', since, words }), evidence, hypotheses, logs)];
}

function strangers({ availability: { members, leaders }, now, logs }: Facts): ProblemOf<Kind>[] {
  const alone = members.length > 1 ? members.filter((one) => servingRole(one) === 'standalone') : [];
  const leading = leaders.length > 1 ? members.filter(({ name }) => leaders.includes(name)) : [];
  const overlapMs =
    Math.min(...leading.map(({ contact }) => contact.at)) - Math.max(...leading.map(inRoleSince));
  const areSeparate = leading.length > 0 && overlapMs >= twoLeadersMs;
  const named = alone.length > 0 ? alone : areSeparate ? leading : [];
  if (named.length === 0) return [];
  const since = Math.max(...named.map(inRoleSince));
  const words = {
    members: namesOf(named),
    alone: alone.length === 0 ? 'no' : alone.length === 1 ? 'yes' : 'several',
  };
  const hypotheses = [
    { cause: alone.length > 0 ? 'noServerLines' : 'serverLines' },
    { cause: 'wrongAddress' },
  ] as const;
  const evidence = members.filter(({ contact }) => contact.kind === 'serves').map(({ contact }) => contact);
  return [withReasoning(outageProblem(now, { kind: 'strangers', since, words }), evidence, hypotheses, logs)];
}

/** The same behind a balancer, where each member answers by chance. */
function strangersBehindAddress({ availability: { members }, now, logs }: Facts): ProblemOf<Kind>[] {
  const named = members.filter(({ row: { reading } }) => {
    if (reading?.shared?.isSpread !== true) return false;
    const roles = reading.shared.answers
      .filter(({ at }) => reading.at - at <= answeredMs)
      .map(({ role }) => role);
    return roles.includes('standalone') && (roles.includes('leader') || roles.includes('follower'));
  });
  if (named.length === 0) return [];
  const problem = outageProblem(now, {
    kind: 'strangers',
    since: now,
    words: { members: namesOf(named), alone: 'shared' },
  });
  return [withReasoning(problem, [], [{ cause: 'noServerLines' }, { cause: 'wrongAddress' }], logs)];
}

function duplicateIdProblem(twins: readonly JudgedMember[], { now, logs }: Facts): ProblemOf<Kind> {
  const first = twins[0]!;
  const other = twins.find((one) => one !== first && !mayBeSameProcess(first, one));
  const differs =
    other && observed('otherProcess', first.name, 'console', first.contact.at, { other: other.name });
  const ids = twins.map(({ reportedId }) => reportedId!);
  const problem = outageProblem(now, {
    kind: 'duplicateId',
    tone: differs === undefined ? 'warn' : 'danger',
    member: twins.at(-1)!.name,
    since: Math.max(...twins.map(({ row }) => row.starts.at(-1) ?? row.since)),
    value: twins.length,
    words: { members: namesOf(twins), own: first.id! },
  });
  const hypotheses = [
    { cause: 'sameId', proof: [differs] },
    { cause: 'listedTwice', excluding: twins.length === 2 ? [differs] : [] },
  ] as const;
  return withReasoning(problem, ids, hypotheses, logs);
}

function duplicateIds(facts: Facts): ProblemOf<Kind>[] {
  const { members, leaders } = facts.availability;
  // Separate ensembles use the same ids.
  if (leaders.length > 1) return [];
  const known = members.filter(
    ({ reportedId, row }) => reportedId !== null && servesInEnsemble(row.reading!),
  );
  return [...new Set(known.map(({ id }) => id))].flatMap((id) => {
    const twins = known.filter((one) => one.id === id);
    return twins.length > 1 ? [duplicateIdProblem(twins, facts)] : [];
  });
}

export const identities: ProblemDetector<Kind> = (facts) => {
  const others = otherEnsembles(facts);
  return others.length > 0
    ? others
    : [...strangers(facts), ...strangersBehindAddress(facts), ...duplicateIds(facts)];
};
