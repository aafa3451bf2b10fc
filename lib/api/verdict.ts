import type { FirstLine } from './first-line';
import { criteriaIn, criteriaInDoubt, type Criteria, type CriterionName } from './health-criteria';
import type { BlindSpot, MemberView, OverviewResponse } from './overview';
import { problemKinds, type ProblemKind } from './problem-kinds';
import type { Problem } from './problems';
import { redundancies, redundancyOf } from './redundancy';

/** Chooses the verdict and its sentence from the server's conclusions, for the Overview, the list of clusters and the browser tab alike. */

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
  readonly members: readonly (Pick<MemberView, 'name' | 'role' | 'up'> & {
    readonly blindSpots?: readonly Pick<BlindSpot, 'what'>[];
  })[];
  readonly notes?: OverviewResponse['notes'];
  /** Absent for a snapshot, in which nothing runs. */
  readonly criteria?: Criteria | undefined;
}

const servingRoles: ReadonlySet<string> = new Set(['leader', 'follower', 'observer']);

const isIdle = ({ role }: Health['members'][number]): boolean => role === 'looking' || role === 'readOnly';

function kindOf({ members, quorum }: Health, votersUp: number, voters: number): EnsembleStatusKind {
  if (members.some(({ role, up }) => role === 'unknown' && !up)) return 'reading';
  if (quorum.writes === 'no') return 'stopped';
  if (quorum.writes !== 'yes') {
    if (!members.some(isIdle) || members.some(({ role }) => servingRoles.has(role))) return 'unknown';
    return quorum.mode === 'standalone' ? 'stopped' : 'leaderless';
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

/** The names of the verdicts in the API. Pages show the sentence instead. */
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

interface HealthVerdict {
  readonly title: (typeof verdictTitles)[number];
  readonly tone: (typeof verdictTones)[number];
  readonly line: FirstLine;
  /** A key below `overview.verdict.detail`. Null if the sentence says all. */
  readonly detail:
    | Exclude<EnsembleStatusKind, 'reading'>
    | 'electing'
    | 'silent'
    | 'unreached'
    | 'strangers'
    | 'recovered'
    | 'returning'
    | 'zxidBack'
    | 'assumed'
    | 'weighted'
    | 'counted'
    | 'sharedAddress'
    | 'unverified'
    | null;
}

/** A verdict before its sentence. Without a `problem`, the sentence is about the state of the members. */
type Finding = Omit<HealthVerdict, 'line'> & { readonly problem?: Problem | undefined };
type Subject = Health & Pick<OverviewResponse, 'restart'>;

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
function isPlanned({ members, restart }: Subject): boolean {
  return restart?.isStepOpen === true && members.every(({ name, up }) => up || name === restart.member);
}

/** A figure that rests on an assumption is shown with it. */
function detailOf(kind: Exclude<EnsembleStatusKind, 'reading'>, { quorum }: Health): HealthVerdict['detail'] {
  const hasFigure = kind === 'safe' || kind === 'degraded' || kind === 'noSpare';
  if (hasFigure && quorum.assumes !== undefined) return 'assumed';
  return kind === 'noSpare' && (quorum.grouped || quorum.needed !== undefined) ? 'weighted' : kind;
}

/** Each restart of a series causes other problems for a moment, so only a critical one takes its place. */
function restartsIn(own: readonly Problem[]): Problem | undefined {
  const isWorse = own.some(({ kind, tone }) => kind !== 'crashLoop' && tone === 'danger');
  return isWorse ? undefined : own.find(({ kind }) => kind === 'crashLoop');
}

/** A missing member that the restart does not explain begins as a warning. */
const isExpected = (health: Subject, own: readonly Problem[]): boolean =>
  isPlanned(health) &&
  !own.some(({ tone, words }) => tone === 'danger' || words?.['absentSince'] !== undefined);

/** Returns the verdict if the console sees no service, or one that clients cannot rely on. */
function failureOf(health: Subject, kind: EnsembleStatusKind, own: readonly Problem[]): Finding | null {
  const { members, quorum, restart } = health;
  const find = (wanted: ProblemKind) => own.find((one) => one.kind === wanted);
  const danger = (
    title: HealthVerdict['title'],
    problem: Problem | undefined,
    detail: HealthVerdict['detail'] = null,
  ) => ({ title, tone: 'danger', problem, detail }) as const;
  const silence = find('noneAnswers');
  // If the jump host fails, or the members only turn the console away, they may still be healthy.
  const barrier = find('tunnel') ?? (silence?.words?.['how'] === 'closes' ? silence : undefined);
  if (barrier) return danger('unreached', barrier, 'unreached');
  if (find('strangers')) return danger('strangers', find('strangers'), 'strangers');
  if (kind === 'reading') return { title: kind, tone: 'neutral', detail: null };
  const stalls = own.find((one) => one.words?.['recurs'] === 'yes');
  // During each stall the members' readings contradict each other, so only a lasting failure replaces this line.
  if (stalls && !own.some((one) => one !== stalls && one.tone === 'danger'))
    return { ...danger('intermittent', stalls), tone: stalls.tone === 'danger' ? 'danger' : 'warn' };
  const outage = own.find((one) => problemKinds[one.kind].isOutage);
  if (silence || !members.some(({ up }) => up))
    return danger(members.length === 1 ? 'standaloneSilent' : 'silent', silence ?? outage, 'silent');
  if (find('writesStalled')) return danger('stalled', find('writesStalled'));
  const isStopped = kind === 'stopped' || kind === 'leaderless';
  const isElecting = isExpected(health, own) && restart?.role === 'leader' && quorum.holds !== false;
  if ((isStopped || kind === 'unknown') && isElecting)
    return { title: 'electing', tone: 'planned', detail: 'electing' };
  if (isStopped) {
    const isAlone = quorum.mode === 'standalone';
    const problem = restartsIn(own) ?? (isAlone ? outage : find('noLeader'));
    // Behind a balancer, the console has asked the other voters too.
    const isSaid =
      isAlone || members.every(isShared) || (kind === 'stopped' && problem?.kind !== 'crashLoop');
    return danger(kind, problem, isSaid ? null : kind);
  }
  const loss = find('dataLost');
  if (loss) return danger('dataLost', loss, loss.words?.['refuses'] === 'yes' ? 'zxidBack' : null);
  const failing = (name: CriterionName) =>
    own.find((one) => one.tone === 'danger' && problemKinds[one.kind].fails === name);
  if (failing('agreement')) return danger('diverged', failing('agreement'), 'strangers');
  return failing('admission') ? danger('refusing', failing('admission')) : null;
}

/** The notes that keep a cluster from being green, in the order in which they lead. */
function leadingNote({ notes = [] }: Health): Problem | undefined {
  const kinds: readonly ProblemKind[] = ['clientsGone', 'hostAtLimit', 'recentOutage'];
  return (
    kinds.flatMap((kind) => notes.filter((one) => one.kind === kind))[0] ??
    notes.find(({ kind }) => ['znodes', 'watches'].includes(problemKinds[kind].verdict))
  );
}

/** A process that is exiting, or a proxy in front of it, still accepts connections. */
const isSilent = (one: Health['members'][number]): boolean =>
  !one.up || (!isIdle(one) && one.blindSpots?.some(({ what }) => what === 'closes') === true);

const absentOf = ({ members, quorum }: Health): Health['members'] =>
  members.filter((one) => (isSilent(one) || isIdle(one)) && quorum.removed?.includes(one.name) !== true);

const isShared = ({ blindSpots }: Health['members'][number]): boolean =>
  blindSpots?.some(({ what }) => what === 'sharedAddress') === true;

/** Whether the leader's count shows that a voter is missing. */
const isShort = ({ quorum: { voters, votersUp, votersUnknown = 0 } }: Health): boolean =>
  voters !== null && (votersUp ?? 0) + votersUnknown < voters;

const absences: readonly ProblemKind[] = ['memberDown', 'notJoined', 'notServing', 'outOfReach'];

/** Whether nothing that the console sees suggests a missing voter. It may not see them all. */
const lacksNobody = (health: Health): boolean =>
  absentOf(health).length === 0 &&
  !isShort(health) &&
  !health.problems.some(
    ({ kind }) =>
      absences.includes(kind) || kind === 'unlistedDown' || problemKinds[kind].fails === 'tolerance',
  );

/** Whether each voter has answered at an address of its own. */
function areVerified(health: Health): boolean {
  const { kind, voters } = ensembleStatusOf(health);
  const own = health.members.filter((one) => !isShared(one) && one.role !== 'observer');
  return (kind === 'standaloneUp' || kind === 'safe') && own.length >= voters;
}

/** Returns the verdict if writes work, and nothing is wrong. What the console cannot see leaves it green. */
function calmOf(health: Subject, kind: 'safe' | 'standaloneUp' | 'partly'): Finding {
  const { criteria, members, quorum } = health;
  const title = kind !== 'partly' && criteriaIn('unchecked', criteria).length > 0 ? 'unchecked' : kind;
  const tone = criteriaInDoubt(criteria).length > 0 ? 'neutral' : 'good';
  // A figure that rests on assumptions is shown with the evidence.
  if (areVerified(health)) return { title, tone, detail: quorum.assumes === undefined ? kind : null };
  if (quorum.voters !== null && quorum.votersUp === quorum.voters) return { title, tone, detail: 'counted' };
  return { title, tone, detail: members.every(isShared) ? 'sharedAddress' : 'unverified' };
}

function findingOf(health: Subject): Finding {
  const { members, restart, problems, criteria } = health;
  const own = problems.filter(isOfMembers);
  const { kind } = ensembleStatusOf(health);
  const failure = failureOf(health, kind, own);
  if (failure !== null || kind === 'reading') return failure!;
  const tolerance = detailOf(kind, health);
  const isAway = members.some(({ name, role }) => name === restart?.member && !servingRoles.has(role));
  if (isExpected(health, own) && isAway && own.length === 0 && kind !== 'unknown')
    return { title: 'restarting', tone: 'planned', detail: tolerance };
  const isWhole = kind === 'safe' || kind === 'standaloneUp' || (kind === 'partly' && lacksNobody(health));
  const note = isWhole || absentOf(health).length === 0 ? leadingNote(health) : undefined;
  const problem = restartsIn(own) ?? problems.find(affectsVerdict) ?? note;
  // While all voters serve, their number has nothing to do with a problem.
  const recovery = problem?.words?.['outages'] === undefined ? 'recovered' : 'returning';
  const detail = problem?.kind === 'recentOutage' ? recovery : problem && isWhole ? null : tolerance;
  const warning = (title: HealthVerdict['title']): Finding => ({ title, tone: 'warn', problem, detail });
  // Clients that close their sessions look like a deployment.
  const hasLeft = isWhole && problem?.tone === 'note' && problem.words?.['why'] !== 'expired';
  if (problem?.kind === 'clientsGone') return { ...warning('deserted'), tone: hasLeft ? 'neutral' : 'warn' };
  if (kind === 'unknown' && problem === undefined && lacksNobody(health))
    return { title: kind, tone: 'neutral', detail };
  if (!isWhole) return warning(kind);
  const isHarmed = problems.some((one) => problemKinds[one.kind].verdict === 'harm');
  const hasFailed = criteriaIn('failed', criteria).length > 0;
  if (isHarmed || hasFailed || note?.kind === 'hostAtLimit') return warning('troubled');
  if (own.length > 0) return warning(kind === 'standaloneUp' ? kind : 'troubled');
  if (problem) return warning(problem.kind === 'recentOutage' ? 'recovered' : 'growing');
  return calmOf(health, kind);
}

/** Says what the members do, if no problem says it. */
function observedOf(
  health: Subject,
  { title, tone, detail }: Finding,
): Pick<FirstLine, 'observed' | 'members'> {
  const { kind, voters, votersUp } = ensembleStatusOf(health);
  const state = (observed: FirstLine['observed'], members: Health['members'] = []) => ({
    observed,
    members: members.map(({ name }) => name),
  });
  const isAlone = health.quorum.mode === 'standalone';
  if (title === 'reading') return state(title);
  if (tone === 'planned') return { observed: 'restarting', members: [health.restart?.member ?? []].flat() };
  if (detail === 'counted') return state('unverified');
  if (kind === 'safe' || kind === 'standaloneUp') return state(isAlone ? 'standaloneUp' : 'ensembleUp');
  if ((title === 'stopped' || title === 'leaderless') && !isAlone) return state('noLeader');
  const absent = absentOf(health);
  const silent = absent.filter(isSilent);
  if (absent.length > 0) return silent.length > 0 ? state('silent', silent) : state('idle', absent);
  if (kind === 'partly') return state(isShort(health) ? 'missing' : 'unverified');
  if (kind !== 'noSpare' && kind !== 'degraded') return state('unknown');
  return state(votersUp < voters ? 'missing' : 'noSpare');
}

/** Programs still get a warning after an outage. People see green, unless the trouble keeps returning. */
const hasRecovered = (health: Subject, { title, problem }: Finding): boolean =>
  title === 'recovered' &&
  problem?.words?.['outages'] === undefined &&
  growthOf(health) === null &&
  criteriaInDoubt(health.criteria).length === 0;

function lineOf(health: Subject, finding: Finding): FirstLine {
  const { quorum, criteria } = health;
  const { problem = null } = finding;
  const said = problem === null ? observedOf(health, finding) : { observed: null, members: [] };
  const { state, because } = criteria?.progress ?? {};
  const requests = state !== 'met' ? 'unknown' : because === 'nothingWaits' ? 'idle' : 'complete';
  const { kind, voters, votersUp } = ensembleStatusOf(health);
  const works = quorum.mode === 'ensemble' && quorum.writes === 'yes' && kind !== 'reading';
  const addsVoters = (problem === null || absences.includes(problem.kind)) && requests !== 'unknown';
  // The sentence names the members that do not answer. Any other voter that may be up makes this a lower bound.
  const isCount = quorum.voters !== null && (quorum.votersUnknown ?? 0) <= absentOf(health).length;
  const hasVoters = said.observed === 'ensembleUp' || (works && addsVoters && isCount);
  const isGreen = finding.tone === 'good' || hasRecovered(health, finding);
  const calm = !isGreen ? null : areVerified(health) ? 'healthy' : 'working';
  return { problem, ...said, requests, voters: hasVoters ? { up: votersUp, all: voters } : null, calm };
}

/** Returns ZooKeeper's own verdict. Problems of applications and checks never change it. */
export function verdictOf(health: Subject): HealthVerdict {
  const finding = findingOf(health);
  const { title, tone, detail } = finding;
  const line = lineOf(health, finding);
  return { title, tone, line, detail: line.observed === 'unknown' ? null : detail };
}

/** Scripts wait for the tone `good` before they restart the next member, so they get it only if all is verified. Pages go by `line.calm`. */
export const toneForPrograms = ({ title, tone }: HealthVerdict): HealthVerdict['tone'] =>
  tone === 'good' && (title === 'unchecked' || title === 'partly') ? 'neutral' : tone;
