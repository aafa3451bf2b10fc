import { keptJobBytesMax } from '@/lib/api/changes';
import type { JobView } from '@/lib/api/jobs';
import { openAcl } from '@/lib/protocol/data';
import { allowances } from '@/lib/services/core/disk/allowances';
import { journal } from '@/lib/services/core/journal/journal';
import type { JobBody } from '@/tests/support/import-jobs';
import { Random } from '../../../../../sim/random';
import { Judge } from './judge';
import { allActs, OtherClient } from './other-client';
import { requests, source, target, type Scene } from './requests';
import { World, type Side } from './world';
import type { TappedWrite } from './write-tap';

/** One seeded round: a tree, a job with failures and a second client, its undo, and often the undo of that. */

const failures = ['loseReply', 'loseRequest', 'crash', 'crash', 'stop', 'meddle', 'sweep'] as const;
type Failure = (typeof failures)[number];

interface Theme {
  readonly acts: readonly string[];
  /** The chance that the other client also acts between two steps of the user. */
  readonly inPauses: number;
}

/** What the other client does in a round. One failure hides the effects of others, and promises only hold while it is idle. */
const idle: Theme = { acts: [], inPauses: 0 };
const themes: readonly Theme[] = [
  ...['acl', 'default', 'consumed', 'recreate'].map((act) => ({ acts: [act], inPauses: 1 })),
  ...['delete', 'set', 'deleteAll'].map((act) => ({ acts: [act], inPauses: 0 })),
  { acts: allActs, inPauses: 0.7 },
  idle,
  idle,
  idle,
];

export interface Outcome {
  readonly findings: string[];
  /** What happened, for the message of a failed test, and to show that the seeds cover it. */
  readonly events: string[];
}

class Round implements Outcome {
  readonly findings: string[] = [];
  readonly events: string[] = [];
  private readonly roots: readonly (readonly [Side, string])[];
  private readonly isBusy: boolean;

  constructor(
    private readonly scene: Scene,
    private readonly theme: Theme,
  ) {
    this.roots = [
      [scene.world.main, source],
      [scene.to, target],
    ];
    this.isBusy = theme.acts.length > 0;
  }

  async play(request: JobBody): Promise<void> {
    const { world, random, to } = this.scene;
    let judge = new Judge(world, null);
    const plan = await world.plan(
      request,
      'from' in request && typeof request.from === 'object' ? to.id : 'main',
    );
    if (!(await this.run(plan, judge))) return;
    for (let undos = random.int(1, 2); undos > 0; undos -= 1) {
      await this.pause();
      const undone = judge.view;
      if (judge.own.length === 0) return;
      if (undone.move !== undefined && random.chance(0.2)) {
        this.events.push('evicted');
        await journal().reserve('a later job', keptJobBytesMax);
      }
      judge = new Judge(world, judge);
      const undo = await world.planUndo(undone).catch((error: Error) => {
        if (undone.undo.kept !== 'nothing' || undone.move !== undefined) throw error;
      });
      if (undo === undefined) return;
      const hasRun = await this.run(undo, judge);
      if (judge.checkPromise(hasRun ? judge.view : undo)) this.events.push('promise');
      this.findings.push(...judge.findings.splice(0));
      if (!hasRun) return;
    }
  }

  /** Time passes between two steps of the user. */
  private async pause(): Promise<void> {
    const { world, random, other } = this.scene;
    if (random.chance(this.theme.inPauses)) await other.meddle(this.roots, false);
    if (random.chance(0.6)) await world.sweep();
  }

  private async run(plan: JobView, judge: Judge): Promise<boolean> {
    const { world, random } = this.scene;
    this.events.push(`${plan.kind} ${plan.state}`, `kept ${plan.undo.kept}`);
    if (plan.state !== 'planned' && !this.isBusy) this.findings.push(`no plan: ${plan.error?.message}`);
    if (plan.state !== 'planned' || plan.items === 0) return false;
    await this.pause();
    judge.begin(plan);
    const writes = plan.move?.isAtomic === true ? 2 : Math.ceil(plan.items / random.pick([8, 30]));
    const script = new Map(
      Array.from({ length: random.int(0, 2) }, () => [random.int(1, writes), random.pick(failures)]),
    );
    if (this.isBusy) script.set(random.int(1, writes), 'meddle');
    // Only the job itself can recognise an ACL that members have expanded.
    else if (plan.ops.acl > 0) script.set(1, 'loseReply');
    let count = 0;
    world.onWrite = async (write) => this.fail(script.get((count += 1)), write, plan, judge);
    let view = await world.run(plan);
    while (view.resumable) {
      await this.pause();
      if (random.chance(0.5)) view = await world.run(view);
      else {
        this.events.push('discard');
        await world.call('DELETE', view);
        view = await world.ended(view);
        break;
      }
    }
    world.onWrite = null;
    judge.end(view);
    this.events.push(
      view.isPartial ? 'partial' : view.state,
      ...new Set(view.faults.map(({ code }) => code)),
    );
    if (view.move?.isAtomic === true) this.events.push('atomic');
    this.findings.push(...judge.findings.splice(0));
    return true;
  }

  private async fail(
    failure: Failure | undefined,
    write: TappedWrite,
    job: JobView,
    judge: Judge,
  ): Promise<void> {
    const { world, random, other } = this.scene;
    if (failure === undefined) return;
    this.events.push(failure);
    judge.hasLostReply ||= failure === 'loseReply' || failure === 'loseRequest' || failure === 'crash';
    judge.hasCrashed ||= failure === 'crash';
    if (failure === 'stop' || (failure === 'loseReply' && random.chance(0.3)))
      await world.call('DELETE', job);
    if (failure !== 'loseRequest' && !(failure === 'meddle' && random.chance(0.5))) await write.forward();
    if (this.isBusy && (failure === 'meddle' || random.chance(0.3))) await other.meddle(this.roots, true);
    if (failure === 'sweep') {
      judge.sweptDuringRun = true;
      await world.sweep();
    }
    if (failure === 'crash') world.crash();
    if (failure === 'loseReply' || failure === 'loseRequest' || failure === 'crash') write.cut();
  }
}

export async function playRound(kind: keyof typeof requests, seed: number): Promise<Outcome> {
  const random = new Random(seed);
  // With a low limit, a small tree needs many transactions.
  const juteMaxBuffer = random.pick([3_000, 20_000, 1_000_000]);
  const world = await World.start({ console: { juteMaxBuffer } });
  const other = new OtherClient(world, random);
  const theme = themes[Math.floor(seed / 100) % themes.length]!;
  const scene = { world, random, other, to: random.chance(0.3) ? world.far : world.main };
  const round = new Round(scene, theme);
  try {
    for (const { client } of world.sides) {
      await client.create('/t', null, openAcl, 'persistent');
      for (const path of ['/t/a', '/t/b'])
        await client.create(path, other.value(), openAcl, random.pick(['persistent', 'container']));
    }
    await other.grow(source, random.pick([0, 5, 25, 25, 110]));
    if (juteMaxBuffer === 20_000) await other.createLargest(`${source}/z`, juteMaxBuffer);
    if (random.chance(0.15)) {
      round.events.push('quota');
      const [side, path] = random.pick([[world.main, '/t/a'] as const, [scene.to, '/t/b'] as const]);
      await other.setQuota(side, path, random.int(-3, 12));
    }
    const request = await requests[kind](scene);
    if (random.chance(0.25))
      allowances().history = { bytes: random.pick([1_000, 30_000, 120_000]), isLimiting: true };
    other.acts = theme.acts;
    await round.play(request);
  } catch (error) {
    round.findings.push(String((error as Error).stack));
  } finally {
    await world.stop();
  }
  return round;
}
