import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import type { ProblemKind } from '@/lib/api/problem-kinds';
import { problemPage } from '@/lib/api/problem-page';
import type { Problem } from '@/lib/api/problems';
import { isSystem, type System } from '@/lib/api/applications/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { availabilityNow } from '@/lib/services/core/probes/quorum/quorum-now';
import { backgroundProblemsOf } from '../diagnosis/background';
import { systemProblemOf } from '../diagnosis/detectors/znodes/systems';
import { problemsOf } from '../diagnosis/diagnosis';
import { ruleOf } from '../diagnosis/problem-rules';
import { systemFindings } from '../lenses/problems';
import type { SystemFinding } from '../lenses/system-findings';
import { shortNamesOf } from '../recovery/short-names';
import { approvalConditions } from './approval-alerts';
import { isMemberFailure } from './incident-messages';
import { linkTo } from './links';
import { downDegree, type Condition } from './notices';
import { alertTextOf, quotingNoSecrets, shortTextOf } from './sentences';

/** Returns the znodes that a problem of single znodes or locks is about. */
function znodesOf({ kind, origin, words }: Problem): string[] | undefined {
  const reveals = ruleOf(kind)?.reveals;
  if (reveals !== 'znode' && reveals !== 'clients') return undefined;
  return words?.['paths']?.split(', ') ?? (origin?.place ? [origin.place.path] : undefined);
}

/** One problem of these kinds stands for several locks, queues or comparisons. This word counts them. */
const countWords: Readonly<Partial<Record<ProblemKind, string>>> = {
  ownerlessLock: 'others',
  stuckLock: 'others',
  stuckQueue: 'others',
  drift: 'more',
  notCompared: 'more',
};

function degreeOf({ kind, value, isDown, words }: Problem): number | undefined {
  if (isDown) return downDegree;
  if (kind === 'unlistedDown') return value;
  const word = isSystem(kind) ? 'others' : countWords[kind];
  return word === undefined ? undefined : Number(words?.[word]) || 0;
}

/** `page` is the page with the evidence. */
export function conditionOf(
  cluster: string,
  problem: Problem,
  page = problemPage(cluster, problem),
  shortNames: Readonly<Record<string, string>> = {},
): Condition {
  const { kind, tone, member, check, target, since, unchecked, application, isDown, affected, origin } =
    problem;
  const from = znodesOf(problem);
  const paths = problem.paths ?? from ?? (origin?.place ? [origin.place.path] : undefined);
  const degree = degreeOf(problem);
  const quoted = quotingNoSecrets(problem);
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
    ...(paths !== undefined && { paths }),
    ...(degree !== undefined && { degree, application, isDown, affected }),
    since,
    text: alertTextOf(quoted),
    shortText: shortTextOf(quoted, nameOf),
    ...(member !== null && { shortName: nameOf(member) }),
    ...linkTo(page),
  };
}

export const conditionsOf = (cluster: ClusterSettings, viewer?: Viewer): Condition[] =>
  problemsOf(cluster, viewer).map((problem) => conditionOf(cluster.id, problem));

/** With more subtrees, an alert depends on all of its system. */
const subtreesMax = 20;

/** The alert of a subject is about all its findings, not only the one that it shows. */
function withFindings(system: System, shown: Condition, findings: readonly SystemFinding[]): Condition {
  // A subject is not up again while its outage cannot be checked.
  const condition = findings.some(({ isDown }) => isDown) ? { ...shown, degree: downDegree } : shown;
  const paths = [...new Set(findings.flatMap(({ from }) => from ?? []))].sort();
  const isWhole =
    paths.length === 0 || paths.length > subtreesMax || findings.some(({ from }) => from === null);
  const from = isWhole ? undefined : paths;
  if (condition.unchecked === undefined) return { ...condition, from };
  const checked = systemProblemOf(
    system,
    findings.filter(({ unchecked }) => unchecked === null),
  );
  return {
    ...condition,
    from,
    ...(checked && { checked: { ...conditionOf(shown.cluster, checked), from } }),
  };
}

/** Says what a member's outage means for the cluster. */
function withQuorum(cluster: ClusterSettings, condition: Condition): Condition {
  const { mode, writes, canLose, voters, votersUp } = availabilityNow(cluster).quorum;
  if (mode === 'standalone') return { ...condition, stopsCluster: true };
  // Stock members do not show whether a silent voter still votes, but those that answer are a bare majority.
  const isBare = voters !== null && votersUp === Math.floor(voters / 2) + 1 && votersUp < voters;
  if (writes !== 'yes' || !(canLose === null ? isBare : canLose === 0)) return condition;
  return { ...condition, shortText: `${condition.shortText}. If another voter fails, writes can stop` };
}

/**
 * Returns everything that may cause an alert for a cluster. An overloaded console leaves out what it cannot measure. An
 * outage is different: the prober drops a reading that it cannot judge, so a member that is recorded as down is down.
 */
export function allConditions(cluster: ClusterSettings, isOverloaded = false): Condition[] {
  const problems = backgroundProblemsOf(cluster).filter(
    ({ kind }) => !isOverloaded || !ruleOf(kind)?.isTimed,
  );
  if (problems.length === 0) return approvalConditions(cluster);
  const names = shortNamesOf(cluster);
  const findings = Map.groupBy(systemFindings(cluster), ({ system, target }) => `${system} ${target}`);
  return [
    ...problems.map((one) => {
      const { kind, target } = one;
      const condition = conditionOf(cluster.id, one, undefined, names);
      if (isSystem(kind)) return withFindings(kind, condition, findings.get(`${kind} ${target}`) ?? []);
      return isMemberFailure(condition) ? withQuorum(cluster, condition) : condition;
    }),
    ...approvalConditions(cluster),
  ];
}
