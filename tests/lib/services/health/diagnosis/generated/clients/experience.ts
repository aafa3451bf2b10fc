import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { Random } from '../../../../../../sim/random';
import { Balancer, type Balancing } from '../balancer';
import { plainSetup } from '../faults';
import { memberOf } from '../world';
import { type Event, harmlessEvents, recursSeconds, serviceFaults } from './events';
import { type Said, ServiceObserver } from './service-observer';
import { ServiceWorld } from './service-world';
import { type Shares, wrongPeriod } from './timeline-judge';

/** Runs one fault or one harmless event on one installation, and judges the verdict by what the clients experience. */

const events: Readonly<Record<string, Event>> = { ...serviceFaults, ...harmlessEvents };
export const eventNames = Object.keys(events);

const lastSeconds = { lasting: 170, recurring: recursSeconds + 280 };
/** Recurring stalls are a problem after this time. */
const raisedSeconds = 180;
/** If clients could not work for a tenth of this time, the cluster is not healthy. */
const windowSeconds = 300;
/** Neither "Healthy" may outlast an outage of this length, nor a problem a harmless event: it would send an alert. */
const limitSeconds = 30;
const sampleSeconds = 10;
const blamesClients: ReadonlySet<string> = new Set([
  'breakingConnections',
  'expiringSessions',
  'passingSessions',
]);

const needsPast: ReadonlySet<string> = new Set([
  'repeatedElections',
  'loginRequired',
  'firewall',
  'quorumLost',
  'powerCut',
  'deployment',
  'crashesInTurn',
]);

function installationOf(random: Random, isBalanced: boolean): ServiceWorld {
  const size = random.pick(isBalanced ? [3, 3, 3, 5] : [1, 3, 3, 3, 5]);
  const listed = size > 1 && !isBalanced && random.chance(0.2) ? random.int(1, size) : null;
  const members = Array.from({ length: size }, (_, index) =>
    memberOf(index + 1, false, (listed ?? index + 1) === index + 1),
  );
  const product = random.pick(['3.4', '3.5', '3.8', '3.9', '3.9'] as const);
  const whitelist = product !== '3.4' && random.chance(0.4) ? ['srvr'] : null;
  const load = { writeEverySeconds: random.pick([1, 1, 3]), readsPerSecond: random.pick([0, 0, 5]) };
  const draw = (below: number) => Math.floor(random.int(0, 999) * Math.floor(below) * 0.001);
  return new ServiceWorld({ ...plainSetup, product, whitelist }, members, random.pick(members), load, draw);
}

function stage(seed: number, balancing: Balancing | null) {
  const random = new Random(seed);
  const names = eventNames.filter((one) => balancing === null || one !== 'laptopCloses');
  const name = names[seed % names.length]!;
  for (;;) {
    const world = installationOf(random, balancing !== null);
    const steps = events[name]!.steps(world, random);
    if (steps !== null) return { random, name, world, steps };
  }
}

/** Returns the problems that have lasted for long enough to send an alert. */
function alerting(firstSeen: Map<string, number>, problems: readonly Problem[], now: number): string[] {
  const keys = problems.map((problem) => `${problem.kind} ${subjectOf(problem) ?? ''}`);
  for (const key of firstSeen.keys()) if (!keys.includes(key)) firstSeen.delete(key);
  for (const key of keys) if (!firstSeen.has(key)) firstSeen.set(key, now);
  return keys.filter((key) => now - firstSeen.get(key)! >= limitSeconds);
}

/**
 * A follower's pause that falls between two probes leaves no sign (a limit in docs/operate/diagnosis.md). Call the result every
 * second. It returns when the last such pause ended, counting only those before the first that a probe met.
 */
function missedPauses(world: ServiceWorld): (isProbed: boolean) => number {
  let wasPaused = false;
  let isMet = false;
  let endedAt = 0;
  return (isProbed) => {
    const isPaused = world.members.some((one) => one !== world.leader && one.process === 'paused');
    isMet ||= isPaused && isProbed;
    if (wasPaused && !isPaused && !isMet) endedAt = world.now;
    wasPaused = isPaused;
    return endedAt;
  };
}

const listedOf = ({ members, leader }: ServiceWorld): string =>
  members.map((one) => (one.isListed ? (one === leader ? 'L' : 'f') : '-')).join('');

function storyOf(world: ServiceWorld, script: object): string {
  const { product, whitelist } = world.setup;
  return JSON.stringify({ ...script, product, whitelist, listed: listedOf(world), ...world.load });
}

/** The limits in docs/reference/members.md: a shared address drops the counters that show refusals, and a leader's sync passes stuck writes. */
function showsAtOneAddress(world: ServiceWorld, observer: ServiceObserver): boolean {
  if (world.refusal !== null) return !observer.isShared;
  return !world.commits && !(observer.readsOnlyLeader && !world.holdsSync(world.leader!));
}

function wrongDowntime(
  observer: ServiceObserver,
  world: ServiceWorld,
  downSeconds: readonly number[],
  isDowntime: boolean,
): string | null {
  const { downMs } = observer.record.figure(0);
  const outages = downSeconds.filter((second, index) => downSeconds[index - 1] !== second - 1).length;
  const errorSeconds = Math.abs(downMs / 1_000 - downSeconds.length);
  if (isDowntime && errorSeconds > Math.max(sampleSeconds, downSeconds.length / 5))
    return `${downMs} ms of downtime instead of ${downSeconds.length} s`;
  if (
    downMs / 1_000 > downSeconds.length * 1.2 + Math.max(1, outages) * sampleSeconds &&
    world.members.every((one) => world.serverOf(one).hang === null)
  )
    return `${downMs} ms of downtime, but clients worked for all but ${downSeconds.length} s`;
  return null;
}

/** Returns the first thing that the console got wrong, with the story, or null. */
async function judgeByClients(
  seed: number,
  shares: Shares,
  balancing: Balancing | null,
): Promise<string | null> {
  const { random, name, world, steps } = stage(seed, balancing);
  const { isVisible = () => true, pauseSeconds = 0, alerts = [] } = events[name]!;
  const { recurs, isQuiet, isDowntime, endsAs } = events[name]!;
  const isFault = name in serviceFaults;
  const hasProbe = random.chance(0.5) || recurs === true;
  const beginsAt = random.int(21, 40);
  const startsAt = !needsPast.has(name) && random.chance(0.2) ? 50 : 0;
  const isWhole = balancing === null && world.members.every(({ isListed }) => isListed);
  const story = storyOf(world, { seed, name, hasProbe, beginsAt, startsAt });
  const firstSeen = new Map<string, number>();
  let observer: ServiceObserver | undefined;
  let said: Said = { tone: 'neutral', calm: null, text: '', problems: [] };
  const wrong = (what: string) => `${what} at ${world.now} s: ${said.text} ${story}`;
  const downSeconds = [] as number[];
  const waitSeconds = [] as number[];
  const alerted = new Set<string>();
  // Members that are all paused look like a stuck port-forward, so that time is unknown.
  const knownDown: number[] = [];
  let syncSecond = 5;
  const missedUntil = missedPauses(world);
  for (; world.now <= lastSeconds[recurs ? 'recurring' : 'lasting']; world.step()) {
    for (const [second, run] of steps) if (beginsAt + second === world.now) run();
    if (world.now === beginsAt) world.wroteAt = world.now += pauseSeconds;
    const { now } = world;
    if (now < startsAt) continue;
    const isSample = observer === undefined || now % sampleSeconds === 0;
    observer ??= new ServiceObserver(world, hasProbe, balancing && new Balancer(world, balancing, seed));
    observer.keepSession();
    if (isSample || observer.needsCloserLook) {
      said = await observer.look();
      const { problems } = said;
      for (const key of alerting(firstSeen, problems, now)) alerted.add(key);
      if (!isFault && [...alerted].some((key) => !alerts.includes(key.split(' ')[0]!)))
        return wrong('a false alert');
      if (problems.some(({ kind }) => blamesClients.has(kind))) return wrong('a client is blamed');
    }
    if (isSample) syncSecond = random.int(3, 8);
    const isProbed = isSample || now % sampleSeconds === syncSecond;
    observer.timeSyncs(isProbed);
    if (!world.servesClients) downSeconds.push(now);
    if (!world.servesClients && world.members.some((one) => one.process !== 'paused')) knownDown.push(now);
    if (now - world.wroteAt >= world.load.writeEverySeconds) waitSeconds.push(now);
    const hasSuffered =
      knownDown.filter((second) => now - second < windowSeconds).length >= windowSeconds / 10;
    if (hasSuffered && said.tone === 'good' && isWhole && isVisible(world))
      return wrong('healthy although clients have suffered');
    const visibleAt = Math.max(beginsAt, startsAt, missedUntil(isProbed));
    const isRaised = now >= visibleAt + raisedSeconds && now <= beginsAt + recursSeconds;
    if (recurs && isWhole && isRaised && !said.text.startsWith('intermittent,recurringStalls'))
      return wrong('recurring stalls are not the first line');
    const isOutage = isFault && now - Math.max(world.wroteAt, startsAt) >= limitSeconds;
    if (
      isOutage &&
      said.tone === 'good' &&
      isVisible(world) &&
      (isWhole || showsAtOneAddress(world, observer))
    )
      return wrong('healthy while clients cannot work');
  }
  const period = wrongPeriod(
    observer!.record,
    { downSeconds, waitSeconds, from: startsAt, to: world.now },
    shares,
  );
  if (period !== null && (world.refusal === null || (isVisible(world) && !observer!.isShared)))
    return wrong(period);
  // One member alone does not show that the others have no leader.
  const isRecorded = isDowntime === true && (isWhole || balancing === 'random');
  const downtime = wrongDowntime(observer!, world, downSeconds, isRecorded);
  if (downtime !== null) return wrong(downtime);
  // The members that the connection string omits cannot be verified.
  if (!isWhole) return said.calm === 'healthy' ? wrong('healthy with one address') : null;
  if (recurs && [...alerted].join() !== 'recurringStalls ') return wrong(`alerts for ${[...alerted].join()}`);
  if (recurs) return said.problems.length > 0 ? wrong('the problem does not end') : null;
  if (isFault) return isVisible(world) && !isQuiet && said.problems.length === 0 ? wrong('no problem') : null;
  // Without writes, only the probe of a follower or a standalone server shows that a full queue is being served.
  const isProvable = name !== 'heavyReads' || hasProbe;
  if (endsAs !== undefined) return said.text.startsWith(endsAs) ? null : wrong(`not ${endsAs}`);
  return said.tone !== 'good' && isProvable ? wrong('not healthy') : null;
}

export async function resultOf(
  first: number,
  count: number,
  balancing: Balancing | null = null,
): Promise<{ failures: string[]; shares: Shares }> {
  const failures = [] as string[];
  const shares = { worked: 0, failed: 0, unknown: 0 };
  for (let seed = first; seed < first + count; seed += 1)
    failures.push(...[(await judgeByClients(seed, shares, balancing)) ?? []].flat());
  return { failures, shares };
}
