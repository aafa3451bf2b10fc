import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import type { ClusterSettings } from '@/lib/config/settings';
import { backgroundProblemsOf } from '../diagnosis/background';
import { problemsOf } from '../diagnosis/diagnosis';
import { ruleOf } from '../diagnosis/problem-rules';
import { shortNamesOf } from '../recovery/short-names';
import { approvalConditions } from './approval-alerts';
import { linkTo } from './links';
import type { Condition } from './rounds';
import { nextStepOf, sentenceOf, shortTextOf } from './sentences';

/** `page` is the page with the evidence. */
export function conditionOf(
  cluster: string,
  problem: Problem,
  page = problemPage(cluster, problem),
  shortNames: Readonly<Record<string, string>> = {},
): Condition {
  const { kind, tone, member, check, target, since } = problem;
  const nameOf = (address: string): string => shortNames[address] ?? address;
  return {
    cluster,
    kind,
    tone,
    member,
    ...(check !== undefined && { check }),
    ...(target !== undefined && { target }),
    ...(kind === 'check' && problem.words?.['unread'] === 'yes' && { cannotRun: true }),
    since,
    text: `${sentenceOf(problem)}. ${nextStepOf(problem)}`,
    shortText: shortTextOf(problem, nameOf),
    ...(member !== null && { shortName: nameOf(member) }),
    ...linkTo(page),
  };
}

export const conditionsOf = (cluster: ClusterSettings, viewer?: Viewer): Condition[] =>
  problemsOf(cluster, viewer).map((problem) => conditionOf(cluster.id, problem));

/**
 * Returns everything that may cause an alert for a cluster. An overloaded console leaves out what it cannot measure. An
 * outage is different: the prober drops a reading that it cannot judge, so a member that is recorded as down is down.
 */
export function allConditions(cluster: ClusterSettings, isOverloaded = false): Condition[] {
  const problems = backgroundProblemsOf(cluster).filter(
    ({ kind }) => !isOverloaded || !ruleOf(kind)?.isTimed,
  );
  const names = problems.length === 0 ? {} : shortNamesOf(cluster);
  return [
    ...problems.map((one) => conditionOf(cluster.id, one, undefined, names)),
    ...approvalConditions(cluster),
  ];
}
