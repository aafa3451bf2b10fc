import { differenceProblem } from '@/lib/api/data-difference';
import type { CriterionReason } from '@/lib/api/health-criteria';
import type { DataDifference } from '@/lib/api/members';
import type { ProblemOf } from '@/lib/api/problems';
import { zxidCounter } from '@/lib/protocol/zxid';
import { observed, servesInEnsemble } from '@/lib/services/core/probes/quorum/observations';
import type { ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { evidenceOf } from '../../evidence/evidence';
import type { Facts, ProblemDetector } from '../../facts/facts';
import { identities } from './identities';

/** Finds members that hold different data, or that stay far behind. Pure. */

/** Members of different ensembles have unrelated data, which is a problem of its own. */
export const areStrangers = (facts: Facts): boolean =>
  identities(facts).some(({ kind }) => kind === 'strangers');

function withEvidence(difference: DataDifference): ProblemOf<'dataDiffers'> {
  const { member, other, by, value, against, zxid, at } = difference;
  const values = { by, zxid: zxid ?? '', other: other ?? '', own: value, others: against ?? 0 };
  const seen =
    by === 'mismatches'
      ? observed('digestMismatches', other ?? member, 'mntr', at, { count: value })
      : observed('differsAtZxid', member, 'console', at, values);
  return { ...differenceProblem(difference), evidence: evidenceOf([seen]) };
}

/** Clients of a member that is this far behind read old data. Followers normally lag by milliseconds. */
const behindMs = 10_000;
const lastingMs = 8_000;

/** Returns the last readings in which a member served, and since which its zxid has not gone back. */
function currentRun(readings: readonly ProbeReading[]): readonly ProbeReading[] {
  const breaks = (reading: ProbeReading, index: number): boolean =>
    reading.zxid === null ||
    !servesInEnsemble(reading) ||
    BigInt(reading.zxid) > BigInt(readings[index + 1]?.zxid ?? reading.zxid);
  return readings.slice(readings.findLastIndex(breaks) + 1);
}

/** Returns for how long another member is known to have had a transaction that this reading lacks. */
function lagOf({ at, zxid }: ProbeReading, ahead: readonly ProbeReading[]): number {
  // The first zxid of an epoch is no transaction.
  const first = ahead.find((one) => BigInt(one.zxid!) > BigInt(zxid!) && zxidCounter(BigInt(one.zxid!)) > 0n);
  return first === undefined ? 0 : at - first.at - first.probeMs;
}

function farBehind({ trails, rows }: Facts): ProblemOf<'memberBehind'>[] {
  const serving = trails.flatMap(({ name, readings }) => {
    const last = readings.at(-1);
    const isOneMember = rows.find((row) => row.name === name)?.sharedAt === null;
    return isOneMember && last?.zxid && servesInEnsemble(last)
      ? [{ name, readings, last, zxid: BigInt(last.zxid) }]
      : [];
  });
  const newest = serving.find(({ zxid }) => serving.every((other) => other.zxid <= zxid));
  return serving.flatMap(({ name, readings, last, zxid }): ProblemOf<'memberBehind'>[] => {
    // This is enough for a healthy member, and spares the search through the trails.
    const earlier = newest!.readings.findLast(({ at }) => last.at - at >= behindMs)?.zxid;
    if (last.role === 'leader' || !earlier || zxid >= BigInt(earlier)) return [];
    const own = currentRun(readings);
    const ahead = currentRun(newest!.readings);
    const first = own[own.findLastIndex((reading) => lagOf(reading, ahead) < behindMs) + 1];
    if (first === undefined || last.at - first.at < lastingMs) return [];
    const figures = { since: first.at - behindMs, value: lagOf(last, ahead), against: null };
    return [{ kind: 'memberBehind', tone: 'warn', member: name, ...figures, isCertain: true }];
  });
}

export const disagreements: ProblemDetector<'dataDiffers' | 'memberBehind'> = (facts) => {
  const found = [...facts.agreement.differences.map(withEvidence), ...farBehind(facts)];
  return found.length > 0 && areStrangers(facts) ? [] : found;
};

const reasons = {
  sameDigests: 'sameDigests',
  sameCounts: 'sameCounts',
  pending: 'noCommonZxid',
  alone: 'oneMemberRead',
  // Only separate ensembles differ without a problem of this criterion.
  different: 'oneMemberRead',
} as const;

export function agreementCriterion({ agreement, availability }: Facts): CriterionReason {
  if (agreement.withoutDigest !== undefined) return 'digestMissing';
  const isAlone = availability.quorum.mode === 'standalone' || availability.quorum.voters === 1;
  return isAlone && availability.members.length === 1 ? 'oneCopy' : reasons[agreement.result];
}
