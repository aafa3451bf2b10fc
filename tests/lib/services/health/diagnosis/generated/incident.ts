import { Random } from '../../../../../sim/random';
import { keepsLoading } from './answers';
import { Balancer, type Balancing } from './balancer';
import { type FaultName, faults, needsRestart, randomWorld } from './faults';
import {
  type Explanation,
  explanations,
  falseOfEnsemble,
  falseStatements,
  firstLineOf,
  flips,
  omissions,
  omissionsOfEnsemble,
} from './judge';
import { Observer } from './observer';
import type { State, World } from './world';

/** Runs one generated incident: up to three faults at different times, watched by a console that may be overloaded. */

export interface Outcome {
  readonly story: string;
  readonly statements: number;
  /** False statements, missing causes and omissions. */
  readonly errors: readonly string[];
  readonly explanations: readonly Explanation[];
}

const probeEverySeconds = 5;
const lastSecond = 200;
const restartSeconds = 6;
/** By then the members have noticed the last fault, and the console's time limits for it have passed. */
const settledSecond = 130;

type Script = { readonly at: number; readonly name: string; readonly run: () => void }[];

function scriptOf(world: World, random: Random): Script {
  return Array.from({ length: random.pick([0, 1, 1, 1, 1, 2, 2, 2, 3, 3]) }).flatMap((): Script => {
    const name = random.pick(Object.keys(faults) as FaultName[]);
    const member = random.pick(world.members);
    const at = random.pick([17, 17, 18, 24, 41]);
    const step = (second: number, what: string, run: () => void) => ({
      at: second,
      name: `${what} zk${member.line}`,
      run,
    });
    const run = () => faults[name](world, member, random);
    if (name === 'openFiles' && random.chance(0.7))
      return [step(at - 8, 'crowded', () => (member.isCrowded = true)), step(at, name, run)];
    if (!needsRestart.includes(name)) return [step(at, name, run)];
    const start = () => {
      Object.assign(member, { process: 'running', since: world.now, elections: 0 });
      run();
    };
    return [step(at, 'stopped', () => faults.stopped(world, member)), step(at + restartSeconds, name, start)];
  });
}

/**
 * A firewall that rejects connections looks like a stopped process, unless the console reaches a member that serves.
 * docs/operate/diagnosis.md states this limit, so such worlds are not judged.
 */
function isIndistinguishable({ members, joined }: World, isBalanced: boolean): boolean {
  const listed = members.filter(({ isListed }) => isListed || isBalanced);
  const isWitness = (one: (typeof listed)[number]) =>
    joined.has(one) && one.link === 'open' && one.limit === null && one.process === 'running';
  return listed.some(({ link }) => link === 'reject') && !listed.some(isWitness);
}

/** Only a standalone server serves, so the clients of the address work with it. */
const isReplaced = (world: World): boolean =>
  !world.actual().canCommit && world.members.some(({ isStandalone }) => isStandalone);

/**
 * Behind a random balancer, the first line follows the answers if the console reaches members only by chance, or if the
 * leader's count flaps with a member that keeps loading. Only members that serve show that the address leads to several.
 */
const answersSteadily = (world: World, { isShared }: Observer): boolean =>
  isShared &&
  !isReplaced(world) &&
  world.members.every((one) => one.link === 'open' && one.limit === null && !keepsLoading(one));

export async function runIncident(seed: number, balancing: Balancing | null = null): Promise<Outcome> {
  const random = new Random(seed);
  const world = randomWorld(random);
  if (balancing !== null) for (const member of world.members) Object.assign(member, { isListed: false });
  const script = scriptOf(world, random);
  const startsAt = random.chance(0.2) ? 50 : 0;
  const overloadedUntil = random.pick([0, 0, 0, 0, 45, 95]);
  const readsConfig = world.setup.product !== '3.4' && random.chance(0.85);
  const history: State[][] = [];
  const errors: string[] = [];
  const lines: string[] = [];
  let observer: Observer | undefined;
  let statements = 0;
  let unjudgedAt = -1;
  for (; world.now <= lastSecond; world.step()) {
    const { now } = world;
    for (const { at, run } of script) if (at === now) run();
    history.push([world.actual(), world.believed()]);
    if (isIndistinguishable(world, balancing !== null)) unjudgedAt = now;
    if (now < startsAt) continue;
    observer ??= new Observer(world, readsConfig, balancing && new Balancer(world, balancing, seed));
    observer.keepSession();
    if (now % probeEverySeconds !== 0) continue;
    // Some probes are still under way. An overloaded console drops most.
    const share =
      now === startsAt || now > settledSecond - 15 ? 1 : now > 10 && now < overloadedUntil ? 0.15 : 0.95;
    await observer.probe(
      () => random.chance(share),
      () => random.chance(0.4),
    );
    if (unjudgedAt >= observer.informedSince) continue;
    const current = observer.statements(overloadedUntil > 0 && now < overloadedUntil + 10);
    const found = (balancing === null ? falseStatements : falseOfEnsemble)(
      world,
      history,
      observer.informedSince,
      current,
    );
    if (now >= settledSecond && (balancing === null || answersSteadily(world, observer)))
      lines.push(firstLineOf(current));
    statements += 1;
    errors.push(...found.map((statement) => `false at ${now} s: ${statement}`));
  }
  const said = observer!.statements(false);
  const explained = unjudgedAt < lastSecond - 15 && balancing === null ? explanations(world, said) : [];
  errors.push(...explained.flatMap((one) => one.errors));
  errors.push(
    ...(balancing === null
      ? omissions(world, said)
      : balancing === 'random' && answersSteadily(world, observer!)
        ? omissionsOfEnsemble(world, said)
        : []),
    ...flips(lines),
  );
  if (script.length === 0) errors.push(...said.problems.map(({ kind }) => `false alarm: ${kind}`));
  const { product, whitelist, groups } = world.setup;
  const members = world.members.map(
    (one) => `${one.isListed ? '' : '-'}${one.isObserver ? 'o' : 'v'}${one.myid}`,
  );
  const story = JSON.stringify({
    seed,
    product,
    whitelist,
    groups: groups.length,
    members: members.join(' '),
    readsConfig,
    startsAt,
    overloadedUntil,
    faults: script.map(({ at, name }) => `${at} ${name}`).join(', '),
  });
  return { story, statements, errors, explanations: explained };
}
