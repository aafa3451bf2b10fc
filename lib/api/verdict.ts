import { criteriaIn, type Criteria, type CriterionName } from './health-criteria';
import type { MemberView, OverviewResponse } from './overview';
import { problemKinds, type ProblemKind } from './problem-kinds';
import type { Problem } from './problems';
import { redundancies, redundancyOf } from './redundancy';

/** Chooses the verdict from the server's conclusions, for the Overview, the list of clusters and the browser tab alike. */

type EnsembleStatusKind =
  /** Some members have not been probed yet. */
  | 'reading'
  | 'standaloneUp'
  | 'noSpare'
  | 'degraded'
  | 'partly'
  | 'safe'
  | 'unknown'
  /** The members that answer have no leader, but others may have one. */
  | 'leaderless'
  /** The ensemble accepts no writes. A problem explains why. */
  | 'stopped';

interface EnsembleStatus {
  readonly kind: EnsembleStatusKind;
  readonly voters: number;
  readonly votersUp: number;
  /** Null if it cannot be known. */
  readonly canLose: number | null;
}

interface Health extends Pick<OverviewResponse, 'quorum' | 'problems'> {
  readonly members: readonly Pick<MemberView, 'name' | 'role' | 'up'>[];
  readonly notes?: OverviewResponse['notes'];
  /** Absent for a snapshot, in which nothing runs. */
  readonly criteria?: Criteria | undefined;
}

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer']);

function kindOf({ members, quorum }: Health, votersUp: number, voters: number): EnsembleStatusKind {
  if (members.some(({ role, up }) => role === 'unknown' && !up)) return 'reading';
  if (quorum.writes === 'no') return 'stopped';
  if (quorum.writes !== 'yes') {
    const isLooking = members.some(({ role }) => role === 'looking' || role === 'readOnly');
    return isLooking && !members.some(({ role }) => servingRoles.has(role)) ? 'leaderless' : 'unknown';
  }
  if (quorum.mode === 'standalone') return 'standaloneUp';
  return redundancyOf({ ...quorum, voters, votersUp });
}

export function ensembleStatusOf(health: Health): EnsembleStatus {
  const { members, quorum } = health;
  const voters = quorum.voters ?? members.filter(({ role }) => role !== 'observer').length;
  const votersUp = quorum.votersUp ?? members.filter(({ role, up }) => up && role !== 'observer').length;
  return { kind: kindOf(health, votersUp, voters), voters, votersUp, canLose: quorum.canLose };
}

export const verdictTones = ['good', 'planned', 'neutral', 'warn', 'danger'] as const;

/** The keys below `overview.verdict`. */
export const verdictTitles = [
  ...redundancies,
  'reading',
  'standaloneUp',
  'unknown',
  'leaderless',
  'stopped',
  'restarting',
  'electing',
  'troubled',
  'growing',
  'silent',
  'standaloneSilent',
  'unreached',
  'strangers',
  'dataLost',
  'stalled',
  'diverged',
  'refusing',
  'unchecked',
  'intermittent',
  'deserted',
  'recovered',
] as const;

interface Verdict {
  readonly title: (typeof verdictTitles)[number];
  /** A key below `overview.verdict.detail`. */
  readonly detail:
    | EnsembleStatusKind
    | 'electing'
    | 'silent'
    | 'unreached'
    | 'strangers'
    | 'dataLost'
    | 'stalled'
    | 'refusing'
    | 'intermittent'
    | 'recovered'
    | 'zxidBack'
    | 'assumed'
    | 'weighted';
  readonly tone: (typeof verdictTones)[number];
}

/** Whether a problem is about the members, and not about the console, a client or the data of an application. */
function isOfMembers({ kind, member }: Problem): boolean {
  const { verdict } = problemKinds[kind];
  return verdict === 'members' || (verdict === 'namedMember' && member !== null);
}

/** Whether a problem is ZooKeeper's own. The others are listed, but make no cluster unhealthy. */
export const affectsVerdict = (problem: Problem): boolean =>
  isOfMembers(problem) || !['none', 'namedMember'].includes(problemKinds[problem.kind].verdict);

/** Returns what grows. A note counts too: it needs no alert, but the cluster is not simply healthy. */
export function growthOf({ problems, notes = [] }: Health): 'znodes' | 'watches' | null {
  const verdicts = [...problems, ...notes].map(({ kind }) => problemKinds[kind].verdict);
  if (verdicts.includes('znodes')) return 'znodes';
  return verdicts.includes('watches') ? 'watches' : null;
}

/** Whether the running restart explains every member that does not serve. */
function isPlanned({ members, restart }: Health & Pick<OverviewResponse, 'restart'>): boolean {
  return restart?.isStepOpen === true && members.every(({ name, up }) => up || name === restart.member);
}

/** A figure that rests on an assumption is shown with it. */
function detailOf(kind: EnsembleStatusKind, { quorum }: Health): Verdict['detail'] {
  const hasFigure = kind === 'safe' || kind === 'degraded' || kind === 'noSpare';
  if (hasFigure && quorum.assumes !== undefined) return 'assumed';
  return kind === 'noSpare' && (quorum.grouped || quorum.needed !== undefined) ? 'weighted' : kind;
}

/** Returns ZooKeeper's own verdict. Problems of applications and checks never change it. */
export function verdictOf(health: Health & Pick<OverviewResponse, 'restart'>): Verdict {
  const { members, quorum, restart } = health;
  const own = health.problems.filter(isOfMembers);
  const has = (wanted: ProblemKind) => own.some(({ kind }) => kind === wanted);
  const { kind } = ensembleStatusOf(health);
  // If the jump host fails, or the members only turn the console away, they may still be healthy.
  const isTurnedAway = own.some((one) => one.kind === 'noneAnswers' && one.words?.['how'] === 'closes');
  if (has('tunnel') || isTurnedAway) return { title: 'unreached', detail: 'unreached', tone: 'danger' };
  if (has('strangers')) return { title: 'strangers', detail: 'strangers', tone: 'danger' };
  if (kind === 'reading') return { title: kind, detail: kind, tone: 'neutral' };
  const stalls = own.find((one) => one.words?.['recurs'] === 'yes');
  // During each stall the members' readings contradict each other, so only a lasting failure replaces this line.
  if (stalls !== undefined && !own.some((one) => one !== stalls && one.tone === 'danger'))
    return {
      title: 'intermittent',
      detail: 'intermittent',
      tone: stalls.tone === 'danger' ? 'danger' : 'warn',
    };
  if (has('noneAnswers') || !members.some(({ up }) => up))
    return { title: members.length === 1 ? 'standaloneSilent' : 'silent', detail: 'silent', tone: 'danger' };
  if (has('writesStalled')) return { title: 'stalled', detail: 'stalled', tone: 'danger' };
  // A missing member that the restart does not explain begins as a warning.
  const isExpected =
    isPlanned(health) &&
    !own.some(({ tone, words }) => tone === 'danger' || words?.['absentSince'] !== undefined);
  const isLeaderless = kind === 'stopped' || kind === 'leaderless';
  if (
    (isLeaderless || kind === 'unknown') &&
    isExpected &&
    restart?.role === 'leader' &&
    quorum.holds !== false
  )
    return { title: 'electing', detail: 'electing', tone: 'planned' };
  if (isLeaderless) return { title: kind, detail: kind, tone: 'danger' };
  const loss = own.find((problem) => problem.kind === 'dataLost');
  if (loss !== undefined)
    return {
      title: 'dataLost',
      detail: loss.words?.['refuses'] === 'yes' ? 'zxidBack' : 'dataLost',
      tone: 'danger',
    };
  const failsBadly = (name: CriterionName) =>
    own.some((one) => one.tone === 'danger' && problemKinds[one.kind].fails === name);
  if (failsBadly('agreement')) return { title: 'diverged', detail: 'strangers', tone: 'danger' };
  if (failsBadly('admission')) return { title: 'refusing', detail: 'refusing', tone: 'danger' };
  const detail = detailOf(kind, health);
  const isAway = members.some(({ name, role }) => name === restart?.member && !servingRoles.has(role));
  if (isExpected && isAway && own.length === 0 && kind !== 'unknown')
    return { title: 'restarting', detail, tone: 'planned' };
  if (kind !== 'safe' && kind !== 'standaloneUp') return { title: kind, detail, tone: 'warn' };
  const isFound = (wanted: ProblemKind) =>
    [...own, ...(health.notes ?? [])].some((one) => one.kind === wanted);
  if (isFound('clientsGone')) return { title: 'deserted', detail, tone: 'warn' };
  const isHarmed = health.problems.some((problem) => problemKinds[problem.kind].verdict === 'harm');
  if (isHarmed || isFound('hostAtLimit') || criteriaIn('failed', health.criteria).length > 0)
    return { title: 'troubled', detail, tone: 'warn' };
  if (own.length > 0) return { title: kind === 'safe' ? 'troubled' : kind, detail, tone: 'warn' };
  if (isFound('recentOutage')) return { title: 'recovered', detail: 'recovered', tone: 'warn' };
  if (growthOf(health) !== null) return { title: 'growing', detail, tone: 'warn' };
  return criteriaIn('unchecked', health.criteria).length > 0
    ? { title: 'unchecked', detail, tone: 'neutral' }
    : { title: kind, detail, tone: 'good' };
}
