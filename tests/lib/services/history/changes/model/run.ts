import { Random } from '../../../../../sim/random';
import { ApiCaller } from './asker';
import { Clients, root } from './clients';
import { Findings } from './findings';
import { checkComparisons, checkLists, checkMoments } from './read-checks';
import { readTree, Truth } from './truth';
import { checkSessionUndo, checkSingleUndos, checkReversal } from './undo-checks';
import { World } from './world';

/**
 * One run: makes random changes under injected failures, then checks every answer about them against the reference
 * model.
 */

export const troubles = [
  'hot',
  'chroot',
  'killed',
  'leader',
  'gap',
  'full',
  'ahead',
  'behind',
  'watch',
  'subtree',
] as const;
export type Trouble = (typeof troubles)[number];

const skewMs = 180_000;
const stepsOfPart = 40;

async function work(
  world: World,
  clients: Clients,
  truth: Truth,
  random: Random,
  isHot: boolean,
): Promise<void> {
  for (let step = 1; step <= stepsOfPart; step += 1) {
    await clients.step();
    for (let write = 0; isHot && write < 2; write += 1) await clients.hotStep();
    await world.pass(random.pick([0, 0, 1, 40, 900, 2_500]));
    if (step % 8 !== 0) continue;
    await world.pass(1);
    truth.moments.push({ atMs: world.nowMs, tree: new Map(truth.tree) });
    await world.pass(random.pick([0, 1]));
  }
}

/** Stops early once `isEnough` returns true. */
export async function runModel(
  seed: number,
  chosen: readonly Trouble[],
  isEnough = (_faults: readonly string[]) => false,
): Promise<Findings> {
  const has = (trouble: Trouble): boolean => chosen.includes(trouble);
  const watched = has('subtree') ? [`${root}/a`, `${root}/hot0`] : has('watch') ? [] : null;
  const world = new World({
    chroot: has('chroot') ? '/inner' : '',
    watched,
    hasGaps: has('gap'),
    historyBytes: has('full') ? 90_000 : 1e9,
    aheadMs: has('ahead') ? skewMs : has('behind') ? -skewMs : 0,
  });
  const random = new Random(seed);
  const truth = new Truth();
  const findings = new Findings();
  const clients = new Clients(world, truth, random);
  await world.start();
  try {
    await clients.plant();
    const eye = await world.connect();
    await world.startRecorder();
    await world.pass(5_000);
    await clients.join();
    for (let part = 0; part < 4; part += 1) {
      const isOff = part === 1 && (has('gap') || has('killed'));
      if (isOff) await world.stopRecorder(has('killed'));
      if (part === 2 && has('leader')) await world.replaceLeader(has('ahead') ? -skewMs : world.aheadMs);
      await work(world, clients, truth, random, has('hot'));
      if (isOff) await world.startRecorder();
      if (has('hot') && (part === 3 || random.chance(0.5))) await world.pass(3_700_000);
      await world.maintain();
    }
    findings.hold('the model', [...truth.tree].sort(), [...(await readTree(eye, root))].sort());
    const follow = async () => {
      const before = truth.follow(await readTree(eye, root));
      await world.pass(3_000);
      // Otherwise the recorder's own timer could drop a moment between a request and its plan.
      await (has('full') ? world.maintain() : world.recorded());
      return before;
    };
    const ask = new ApiCaller(world.cluster.id);
    const checking = { truth, ask, random, findings, follow };
    // Opens the console's session, which is also a transaction.
    await ask.node(root, world.nowMs);
    await follow();
    const session = random.pick(truth.log.slice(-20)).who;
    const checks = [
      () => checkLists(checking, !has('gap') && !has('full') && watched === null),
      checkMoments,
      checkComparisons,
      ...random.shuffled([checkSingleUndos, () => checkSessionUndo(checking, session)]),
      checkReversal,
      checkReversal,
    ];
    for (const check of checks) if (!isEnough(findings.faults)) await check(checking);
  } finally {
    await world.stop();
  }
  return findings;
}
