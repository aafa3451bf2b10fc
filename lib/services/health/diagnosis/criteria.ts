import {
  criterionNames,
  criterionReasons,
  type Criteria,
  type CriterionName,
  type CriterionReason,
} from '@/lib/api/health-criteria';
import { problemKinds } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { admissionOf } from './detectors/clients/admission';
import { agreementCriterion } from './detectors/members/agreement';
import type { Facts } from './facts/facts';
import { stabilityCriterion } from './detectors/members/stability';
import { progressOf } from './detectors/clients/stalled-requests';
import { checkTolerance } from './detectors/members/tolerance';

/** Decides which criteria of health have positive evidence. Pure. */

/** A check runs only if all members were probed, one of them serves requests, and no problem fails its criterion. */
const checks: Readonly<Record<CriterionName, (facts: Facts) => CriterionReason>> = {
  // Requests complete.
  progress: progressOf,
  // The members hold the same data.
  agreement: agreementCriterion,
  // There are no repeated, unexplained elections.
  stability: stabilityCriterion,
  // Clients get sessions.
  admission: admissionOf,
  // Each member's own server list allows a voter to fail.
  tolerance: checkTolerance,
};

function reasonOf(name: CriterionName, facts: Facts, problems: readonly Problem[]): CriterionReason {
  if (problems.some(({ kind, tone }) => tone !== 'note' && problemKinds[kind].fails === name))
    return 'problem';
  if (facts.rows.some(({ reading }) => reading === null)) return 'notRead';
  if (!facts.availability.members.some(({ presence }) => presence === 'serving')) return 'noService';
  if (name === 'admission' && problems.some(({ kind }) => kind === 'writesStalled')) return 'sessionsWait';
  if (name === 'admission' && problems.some(({ kind }) => kind === 'clientsGone')) return 'connectionsFell';
  return checks[name](facts);
}

export function judgeCriteria(facts: Facts, problems: readonly Problem[]): Criteria {
  const entries = criterionNames.map((name) => {
    const because = reasonOf(name, facts, problems);
    return [name, { state: criterionReasons[because], because }];
  });
  return Object.fromEntries(entries) as Criteria;
}
