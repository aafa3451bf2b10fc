import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { isSystem, type System } from '@/lib/base/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { backgroundProblemsOf } from '../diagnosis/background';
import { systemProblemOf } from '../diagnosis/detectors/znodes/systems';
import { problemsOf } from '../diagnosis/diagnosis';
import { ruleOf } from '../diagnosis/problem-rules';
import { systemFindings } from '../lenses/problems';
import { shortNamesOf } from '../recovery/short-names';
import { approvalConditions } from './approval-alerts';
import { linkTo } from './links';
import type { Condition } from './rounds';
import { nextStepOf, sentenceOf, shortTextOf } from './sentences';

/** Returns the znodes that a problem of single znodes or locks is about. */
function znodesOf({ kind, origin, words }: Problem): string[] | undefined {
  const reveals = ruleOf(kind)?.reveals;
  if (reveals !== 'znode' && reveals !== 'clients') return undefined;
  return words?.['paths']?.split(', ') ?? (origin?.place ? [origin.place.path] : undefined);
}

/** `page` is the page with the evidence. */
export function conditionOf(
  cluster: string,
  problem: Problem,
  page = problemPage(cluster, problem),
  shortNames: Readonly<Record<string, string>> = {},
): Condition {
  const { kind, tone, member, check, target, since, unchecked } = problem;
  const from = znodesOf(problem);
  const nameOf = (address: string): string => shortNames[address] ?? address;
  return {
    cluster,
    kind,
    tone,
    member,
    ...(check !== undefined && { check }),
    ...(target !== undefined && { target }),
    ...(kind === 'check' && problem.words?.['unread'] === 'yes' && { cannotRun: true }),
    ...(from !== undefined && { from }),
    ...(unchecked !== undefined && { unchecked }),
    since,
    text: `${sentenceOf(problem)}. ${nextStepOf(problem)}`,
    shortText: shortTextOf(problem, nameOf),
    ...(member !== null && { shortName: nameOf(member) }),
    ...linkTo(page),
  };
}

export const conditionsOf = (cluster: ClusterSettings, viewer?: Viewer): Condition[] =>
  problemsOf(cluster, viewer).map((problem) => conditionOf(cluster.id, problem));

/** With more subtrees, an alert depends on all of its system. */
const subtreesMax = 20;

/** The alert of a system is about all its findings, not only the one that it shows. */
function withFindings(cluster: ClusterSettings, system: System, condition: Condition): Condition {
  const findings = systemFindings(cluster).filter(
    (one) => one.system === system && one.target === condition.target,
  );
  const paths = [...new Set(findings.flatMap(({ from }) => from ?? []))].sort();
  const isWhole =
    paths.length === 0 || paths.length > subtreesMax || findings.some(({ from }) => from === null);
  const from = isWhole ? undefined : paths;
  if (condition.unchecked === undefined) return { ...condition, from };
  const checked = systemProblemOf(
    system,
    findings.filter(({ unchecked }) => unchecked === null),
  );
  return { ...condition, from, ...(checked && { checked: { ...conditionOf(cluster.id, checked), from } }) };
}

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
    ...problems.map((one) => {
      const condition = conditionOf(cluster.id, one, undefined, names);
      return isSystem(one.kind) ? withFindings(cluster, one.kind, condition) : condition;
    }),
    ...approvalConditions(cluster),
  ];
}
