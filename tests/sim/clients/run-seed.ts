import { sequenceMax } from '@/lib/base/sequence-numbers';
import { Ensemble } from './ensemble';
import { settle } from './process';
import { faultOfListener, Party, type Stage } from './stage';
import { stories } from './stories';
import { World } from '../world';

/** Runs one scenario ("story") under the faults of its seed. */

export interface Outcome {
  readonly seed: number;
  readonly story: string;
  /** Null if the run passed. */
  readonly fault: string | null;
  readonly trace: readonly string[];
  readonly requests: number;
}

const sessionTimeoutMs = 4_000;
const healedAtMs = 60_000;
/** Enough time for all processes to finish after the faults have stopped. */
const endsAtMs = healedAtMs + 240_000;
/** The distance of the sequence counter from its maximum: at the maximum, and where the recipes stop in time. */
const numbersLeft = [0, 2_000_000];
/** Stories whose programs keep their watches. */
const watching = ['group', 'memory'];
/** Far more requests than the recipes send in a normal run. */
const requestsMax = 60_000;

export const storyNames = Object.keys(stories);

export async function runSeed(
  seed: number,
  story = storyNames[seed % storyNames.length]!,
  isTracing = false,
): Promise<Outcome> {
  const world = new World(seed, isTracing);
  let fault: string | null = null;
  const wrong = (what: string): void => {
    world.log(() => `WRONG: ${what}`);
    fault ??= what;
  };
  const onRejection = (error: unknown): void => wrong(`nobody handled: ${String(error)}`);
  process.on('unhandledRejection', onRejection);
  process.on('uncaughtException', onRejection);
  const ensemble = new Ensemble(world, 3);
  if (Math.floor(seed / storyNames.length) % 3 === 0)
    for (const path of ['/lock', '/election', '/queue', '/queue/items', '/seats', '/seats/leases']) {
      ensemble.intervene({ op: 'create', path, data: null, flags: 0, acl: [] });
      ensemble.tree.nodes.get(path)!.created =
        sequenceMax - world.random.pick(numbersLeft) - world.random.int(0, 5);
    }
  const report = (error: unknown): void => {
    const isExpected =
      error instanceof Error &&
      (error.message === faultOfListener || error.message.includes('The numbers end at'));
    if (!isExpected) wrong(`reported: ${String(error)}`);
  };
  const parties = Array.from(
    { length: world.random.int(3, 4) },
    (_, index) => new Party(`process ${index + 1}`, world, ensemble, sessionTimeoutMs, report),
  );
  const stage: Stage = { world, ensemble, parties, healed: () => world.nowMs >= healedAtMs, wrong };
  disturb(stage);
  let isOver = false;
  const played = stories[story]!(stage).catch((error: unknown) => wrong(`${story}: ${String(error)}`));
  void played.then(() => (isOver = true));
  await run(world, () => isOver || fault !== null);
  if (fault === null && !isOver) wrong(`the story "${story}" does not end`);
  if (fault === null) await close(stage, story);
  if (ensemble.requests > requestsMax) wrong(`${ensemble.requests} requests are too many`);
  process.off('unhandledRejection', onRejection);
  process.off('uncaughtException', onRejection);
  return { seed, story, fault, trace: world.trace, requests: ensemble.requests };
}

/** Runs the simulation's events, and lets promises settle after each one. */
async function run(world: World, isOver: () => boolean): Promise<void> {
  while (world.nowMs < endsAtMs) {
    await settle();
    if (isOver()) return;
    world.run(endsAtMs, () => true);
  }
}

/** The recipes must leave no watches behind, and closing a client must end its session. */
async function close({ world, parties, wrong }: Stage, story: string): Promise<void> {
  const standing = (): number => parties.reduce((sum, { client }) => sum + client.watchCount, 0);
  const untilMs = world.nowMs + 5_000;
  await run(world, () => world.nowMs > untilMs);
  if (standing() > 0 && !watching.includes(story)) wrong(`${standing()} watches are left`);
  let closed = 0;
  for (const { process: own, client } of parties)
    own.run(() => void client.close().then(() => (closed += 1)));
  await run(world, () => closed === parties.length || world.nowMs > untilMs + 10_000);
  if (closed < parties.length) wrong('a client does not close');
}

/** Injects a fault every few seconds until the healing phase. */
function disturb(stage: Stage): void {
  const { world, parties, ensemble } = stage;
  const { random } = world;
  const faults = [
    () => random.pick(parties).line.cut(),
    () => random.pick(parties).line.cut(),
    () => random.pick(parties).line.silence(random.int(500, 10_000)),
    () => random.pick(parties).process.freeze(random.int(500, 10_000)),
    () => random.pick(parties).line.slow(random.int(500, 6_000), random.int(100, 4_000)),
    () => ensemble.outage(random.int(100, 6_000)),
  ];
  const next = (): void => {
    if (world.nowMs > healedAtMs - 12_000) return;
    random.pick(faults)();
    world.after(random.int(100, 5_000), next);
  };
  world.after(random.int(500, 3_000), next);
}
