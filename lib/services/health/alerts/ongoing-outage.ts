import { isOutageKind, problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { JudgedMember } from '@/lib/services/core/probes/quorum/quorum';
import { stallEffects } from '../diagnosis/detectors/clients/recurring-stalls';
import { ruleOf } from '../diagnosis/problem-rules';
import { isApprovalKind } from './approval-alerts';
import type { Condition } from './notices';

/**
 * A problem also disappears when things get worse: it changes its kind, or can no longer be measured. So an alert ends
 * only when its member and its cluster are seen to work. Pure.
 */

export type OutageMember = Pick<JudgedMember, 'name' | 'presence'> & {
  readonly contact: Pick<JudgedMember['contact'], 'kind'>;
  readonly isRemoved?: boolean;
};

/** A member that hides its role gives no better evidence than an answer. */
const responds = ({ contact }: OutageMember): boolean =>
  contact.kind === 'serves' || contact.kind === 'hidesRole';

/** The diagnosis leaves out the effects of a member's problem, so it cannot show their end. */
function effectsOf(current: readonly Condition[]): (alert: Condition) => boolean {
  const causes = current.filter(({ kind }) => problemKinds[kind as ProblemKind]?.verdict === 'members');
  return ({ kind, member }) =>
    causes.some((cause) => {
      const { explains = [], explainsAll = [] } = ruleOf(cause.kind as ProblemKind) ?? {};
      const isOwn = member !== null && member === cause.member;
      return [...explainsAll, ...(isOwn ? explains : [])].some((one) => one === kind);
    });
}

/** Returns a function that checks whether an outage keeps an alert of this cluster open. `current` are its problems. */
export function ongoingOutage(
  members: readonly OutageMember[],
  current: readonly Condition[],
): (alert: Condition) => boolean {
  const isClusterOut =
    current.some(({ kind }) => kind === 'writesStalled') ||
    !members.some((one) => responds(one) || one.presence === 'serving');
  const affected = new Set([
    // A member that was removed from the ensemble will not respond again.
    ...members.filter((one) => !responds(one) && one.isRemoved !== true).map(({ name }) => name),
    // A member in a crash loop responds at times.
    ...current.filter(({ kind }) => isOutageKind(kind)).flatMap(({ member }) => member ?? []),
  ]);
  const recurs = current.some(({ kind }) => kind === 'recurringStalls');
  const isPartOfSeries = (kind: string) =>
    recurs && (isOutageKind(kind) || stallEffects.some((one) => one === kind));
  const isEffect = effectsOf(current);
  return (alert) => {
    const { kind, member } = alert;
    const isOfAffected = member !== null && affected.has(member);
    return !isApprovalKind(kind) && (isClusterOut || isPartOfSeries(kind) || isOfAffected || isEffect(alert));
  };
}

/** Returns a function that checks whether an alert's member or cluster is seen to work, without any other outage. */
export function worksAgain(
  members: readonly OutageMember[],
  current: readonly Condition[],
): (alert: Condition) => boolean {
  const hasOutage = current.some(({ kind }) => isOutageKind(kind) || kind === 'unlistedDown');
  return ({ member }) =>
    !hasOutage && members.some((one) => responds(one) && (member === null || one.name === member));
}

/** `ongoingOutage` for an alert of the console. `own` are the console's problems. */
export const ongoingConsoleOutage =
  (own: readonly Pick<Condition, 'kind'>[]) =>
  (alert: Condition): boolean =>
    alert.kind === 'consoleDiskFilling' && own.some(({ kind }) => kind === 'consoleDiskFull');
