import { recoveryOf } from '@/components/overview/recovery';
import { verdictOf } from '@/lib/api/verdict';
import { remainingCauses } from '@/lib/api/causes';
import { membersUpOf } from '@/lib/api/members-up';
import type { Problem } from '@/lib/api/problems';
import { problemFigures } from '@/lib/api/problem-figures';
import { problems as texts } from '@/lib/i18n/en/problems';
import { formatMessage } from '@/lib/i18n/localize';
import { failureOf, flaps, keepsLoading } from './answers';
import { nameOf, type Statements } from './observer';
import type { Member, State, World } from './world';

/** Compares the console's statements with the truth. */

/** Returns whether every assumption that the console states is true in this world. */
function assumptionsHold(world: World, { quorum, problems }: Statements): boolean {
  const { members } = world;
  // Only a member that serves reports that it is an observer.
  const showsRole = (one: Member) =>
    failureOf(one) === null &&
    (world.joined.has(one) ||
      problems.some(({ kind, member }) => kind === 'notServing' && member === nameOf(one)));
  const holds = {
    distinctIds: members.every(({ line, myid }) => line === myid),
    // The assumption fails only for a loading member that the console can never query.
    dataLoaded: !members.some((one) => keepsLoading(one) && (!one.isListed || failureOf(one) !== null)),
    sameLists: true,
    equalVotes: world.setup.groups.length === 0,
    allListed: members.every((one) =>
      one.isObserver ? !one.isListed || showsRole(one) : one.isListed && !one.isStandalone,
    ),
  };
  return (quorum.assumes ?? []).every((name) => holds[name]);
}

type Check = (statement: string, isMade: boolean, isTrue: (state: State) => boolean) => void;

function checker(history: readonly State[][], since: number): { found: string[]; check: Check } {
  const states = history.slice(since).flat();
  const found: string[] = [];
  const check: Check = (statement, isMade, isTrue) => {
    if (isMade && !states.some(isTrue)) found.push(statement);
  };
  return { found, check };
}

/**
 * Returns the false statements about the ensemble as a whole. A statement counts as true if it held at any second from `since`, the time of the
 * oldest reading in use. `history` has the actual and the believed state of each second, because members notice a
 * silent failure only after syncLimit.
 */
export function falseOfEnsemble(
  world: World,
  history: readonly State[][],
  since: number,
  said: Statements,
): string[] {
  const { found, check } = checker(history, since);
  const { quorum, problems } = said;
  const { title, tone } = verdictOf(said);
  const isAlone = quorum.mode === 'standalone';
  const works = ['safe', 'troubled', 'noSpare', 'degraded', 'partly'].includes(title) || tone === 'good';
  check('writes work', !isAlone && (works || quorum.writes === 'yes'), ({ canCommit }) => canCommit);
  const fails = problems.some(({ kind, words }) => kind === 'noLeader' && words?.['writes'] === 'no');
  check('writes fail', fails || title === 'stopped' || quorum.writes === 'no', ({ canCommit }) => !canCommit);
  if (!isAlone && quorum.writes === 'yes' && assumptionsHold(world, said)) {
    check(`${quorum.canLose} may fail`, quorum.canLose !== null, ({ canLose }) => canLose === quorum.canLose);
    check('at least so many may fail', true, ({ canLose }) => canLose >= (quorum.canLoseAtLeast ?? 0));
    check('all voters are in sync', title === 'safe', ({ votes }) => votes === world.voterIds.length);
  }
  const missing = problems.find(({ kind, words }) => kind === 'unlistedDown' && words?.['shared'] === 'yes');
  check('the leader is missing a voter', missing !== undefined, ({ votes }) => votes < world.voterIds.length);
  const has = (wanted: Problem['kind']) => problems.some(({ kind }) => kind === wanted);
  if (has('dataLost') && world.lostDataAt === null) found.push('data was lost');
  if (has('duplicateId') && world.members.every(({ line, myid }) => line === myid))
    found.push('an id is used twice');
  if (has('strangers') && !world.members.some(({ isStandalone }) => isStandalone))
    found.push('not one ensemble');
  return found;
}

/** Adds the false statements about each member. */
export function falseStatements(
  world: World,
  history: readonly State[][],
  since: number,
  said: Statements,
): string[] {
  const { found, check } = checker(history, since);
  const { quorum, problems } = said;
  if (quorum.mode !== 'standalone' && quorum.writes === 'yes' && assumptionsHold(world, said)) {
    const { up } = membersUpOf(said.members, quorum);
    const listedIn = ({ members }: State): number => [...members].filter(({ isListed }) => isListed).length;
    check(`${up} members are up`, true, (state) => listedIn(state) >= up);
  }
  for (const view of said.members) {
    const member = world.members.find((one) => nameOf(one) === view.name)!;
    const isIn = ({ members }: State) => members.has(member);
    const kinds = problems.filter((problem) => problem.member === view.name).map(({ kind }) => kind);
    check(`${view.name} is down`, view.presence === 'down', (state) => !isIn(state));
    check(`${view.name} works`, view.presence === 'serving' && !member.isStandalone, isIn);
    check(
      `${view.name} does not serve`,
      kinds.includes('notServing') || kinds.includes('notJoined'),
      (state) => !isIn(state),
    );
  }
  const recovery = recoveryOf(said);
  for (const { member } of recovery?.isCertain === true ? recovery.start : [])
    if (world.members.some((one) => nameOf(one) === member && one.process === 'running' && one.since < since))
      found.push(`start ${member}`);
  return [...falseOfEnsemble(world, history, since, said), ...found];
}

function whyQuiet(member: Member): string {
  const { link, process, limit } = member;
  if (link !== 'open') return link === 'dns' ? 'dns' : 'consoleLink';
  if (process !== 'running') return process;
  return limit ?? (flaps(member) ? 'cannotJoin' : 'nothing');
}

/** Returns the causes of which at least one must be among the problem's candidates. */
function trueCauses(world: World, { kind, member: name }: Problem): readonly string[] | null {
  const member = world.members.find((one) => nameOf(one) === name);
  switch (kind) {
    case 'memberDown':
    case 'outOfReach':
      return [whyQuiet(member!)];
    case 'notServing':
    case 'notJoined':
      return [member!.blocker ?? 'peerLink'];
    case 'noLeader': {
      const running = world.members.filter(
        ({ process, isStandalone }) => process === 'running' && !isStandalone,
      );
      if (!world.isQuorum(new Set(running.filter(({ isObserver }) => !isObserver).map(({ line }) => line))))
        return ['tooFewVoters'];
      const twins = running.some(({ line, myid }) => line !== myid) ? ['sameId', 'tooFewVoters'] : [];
      return [
        ...running.flatMap(({ blocker }) => blocker ?? []),
        ...(world.cuts.size > 0 ? ['peerLink'] : []),
        ...twins,
      ];
    }
    case 'strangers':
      return ['noServerLines'];
    case 'duplicateId':
      return ['sameId'];
    case 'dataLost':
      return [world.znodes === 5 ? 'emptyStart' : 'olderCopy'];
    default:
      return null;
  }
}

export interface Explanation {
  /** How many causes it confirms or excludes. */
  readonly claims: number;
  readonly errors: readonly string[];
}

/** A confirmed cause must be true, an excluded one must not, and a true one must remain. Call it when the world has settled. */
export function explanations(world: World, { problems }: Statements): Explanation[] {
  return problems.flatMap((problem) => {
    const causes = trueCauses(world, problem);
    if (causes === null) return [];
    const claims = (problem.candidates ?? []).filter(({ status }) => status !== 'possible');
    const errors = claims
      .filter(({ cause, status }) => causes.includes(cause) !== (status === 'confirmed'))
      .map(({ cause, status }) => `${cause} is ${status}`);
    if (!remainingCauses(problem).some(({ cause }) => causes.includes(cause)))
      errors.push('no true cause remains');
    const subject = `${problem.kind} ${problem.member ?? ''} (${causes.join()})`;
    return [{ claims: claims.length, errors: errors.map((error) => `${subject}: ${error}`) }];
  });
}

/** Returns the faults that the console should report once it has settled, but does not. */
export function omissions(world: World, said: Statements): string[] {
  const listed = world.members.filter(({ isListed }) => isListed);
  const isNamed = (one: Member) =>
    said.problems.some(
      ({ kind, member, words }) =>
        kind === 'noLeader' || member === nameOf(one) || words?.['members']?.includes(nameOf(one)) === true,
    );
  const isFaulty = (one: Member) => failureOf(one) !== null || !world.joined.has(one);
  const unnamed = listed.length > 1 ? listed.filter((one) => isFaulty(one) && !isNamed(one)) : [];
  return unnamed.map((one) => `${nameOf(one)} is not named`);
}

/** Behind a balancer that reaches every member, a lost quorum must show, and with `mntr` a missing follower. */
export function omissionsOfEnsemble(world: World, said: Statements): string[] {
  const { canCommit, votes } = world.actual();
  const { leader, setup, voterIds } = world;
  const isCounted =
    leader !== null && failureOf(leader) === null && (setup.whitelist?.includes('mntr') ?? true);
  // The leader also counts a follower that is loading or has another's id, and ClickHouse Keeper one that is gone.
  const isMiscounted =
    setup.product === 'keeper' || world.members.some((one) => keepsLoading(one) || one.myid !== one.line);
  const isFaulty =
    !canCommit || (isCounted && !isMiscounted && said.quorum.voters !== null && votes < voterIds.length);
  return isFaulty && said.problems.length === 0 ? ['the fault is not reported'] : [];
}

/** Returns the verdict's title and the wording of its sentence, without the figures. */
export function firstLineOf(said: Statements): string {
  const { title, line } = verdictOf(said);
  const { problem, observed, members } = line;
  if (problem === null) return `${title} ${observed} ${members.join()}`;
  const sentence = formatMessage(texts.is[problem.kind], 'en', problemFigures(problem, 'en', 'brief'));
  return `${title} ${sentence.replaceAll(/\d+ (s|min)( \d+ s)?/g, 'a while')}`;
}

/** Takes the first lines in a world that has settled. One late conclusion is allowed, but no way back. */
export function flips(lines: readonly string[]): string[] {
  const changes = lines.filter((line, index) => line !== lines[index - 1]);
  return changes.length > 2 ? [`the first line flips: ${changes.join(', ')}`] : [];
}
