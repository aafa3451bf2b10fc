import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { quorumOf } from '@/lib/data/recovery/election';
import { build } from '@/server/recover/build';
import type { AdviceStep } from '@/server/tools/recover/advice-steps';
import { pointOf } from '@/server/tools/recover/build-options';
import { inspectionLines, inspectionOf } from '@/server/tools/recover/inspect';
import { foldersOf, type Stage } from './stage';

/** Does what `zkData recover inspect` says, and nothing else. Where the advice leaves a choice, `choose` makes it. */

/** Returns a number below `count`. */
export type Choose = (count: number) => number;

export interface Conduct {
  /** The member from which the operator chose to build, although the advice did not require it. */
  readonly chosen: number | null;
  /** The members that it could have chosen. */
  readonly offered: readonly number[];
  /** The members that it never inspected, and either left stopped or gave up. */
  readonly unseen: readonly number[];
  /** The advice needs data from elsewhere, so nothing was started. */
  readonly isHopeless: boolean;
}

function subsets(items: readonly number[], size: number): number[][] {
  if (size === 0) return [[]];
  return items.flatMap((item, at) => subsets(items.slice(at + 1), size - 1).map((rest) => [item, ...rest]));
}

const optionOf = (words: readonly string[], name: string): string | undefined =>
  words.includes(name) ? words[words.indexOf(name) + 1] : undefined;

export class Operator {
  /** Everything that `inspect` has printed. */
  readonly transcript: string[] = [];
  private readonly all: number[];
  private rounds = 0;

  constructor(
    private readonly stage: Stage,
    private readonly choose: Choose,
    private readonly viaConfig: boolean,
  ) {
    this.all = stage.places.map(({ id }) => id);
  }

  private get running(): number[] {
    return this.all.filter((id) => this.stage.isRunning(id));
  }

  private run({ commands }: AdviceStep): void {
    if (commands.length > 0)
      execFileSync('sh', ['-ec', commands.join(' || exit\n')], { cwd: this.stage.home, stdio: 'pipe' });
  }

  /** Only the members that form the first quorum decide who leads, so this covers every order. */
  private async start(ids: readonly number[]): Promise<void> {
    const { stage } = this;
    const stopped = ids.filter((id) => !stage.isRunning(id));
    const missing = quorumOf(this.all.length) - this.running.length;
    assert.ok(missing <= stopped.length, 'the members to start are not a quorum');
    const quorums = subsets(stopped, Math.max(missing, 0));
    const first = quorums[this.choose(quorums.length)]!;
    for (const group of [first, stopped.filter((id) => !first.includes(id))]) {
      await stage.start(group);
      await stage.waitUntilServing();
    }
  }

  private async build({ commands }: AdviceStep): Promise<string> {
    const words = commands[0]!.split(' ');
    const at = optionOf(words, '--at');
    const epoch = optionOf(words, '--epoch');
    const out = path.join(this.stage.home, optionOf(words, '--out')!);
    await build({
      source: words[3]!,
      logDir: optionOf(words, '--log-dir'),
      out,
      // The advice says to correct its guess of the ids.
      ids: words.includes('--ids') ? optionOf(words, '--ids')!.split(',').map(Number) : this.all,
      at: at === undefined ? undefined : pointOf(at),
      epoch: epoch === undefined ? undefined : Number(epoch),
      ignoresDigests: words.includes('--ignore-digests'),
      nowMs: Date.now(),
    });
    return out;
  }

  /** The advice has no commands for members that it has not seen. */
  private async install(step: AdviceStep, out: string, unseen: readonly number[]): Promise<void> {
    this.run(step);
    for (const place of this.stage.places.filter(({ id }) => unseen.includes(id))) {
      for (const folder of foldersOf(place).filter((one) => fs.existsSync(one)))
        fs.renameSync(folder, `${folder}.old`);
      fs.cpSync(path.join(out, String(place.id)), place.dataDir, { recursive: true });
    }
    await this.start(this.all);
  }

  private verify({ commands }: AdviceStep): Promise<boolean> {
    const isServing = this.running.length >= quorumOf(this.all.length);
    return isServing ? this.stage.verify(commands[0]!.split(' ').slice(4)) : Promise.resolve(false);
  }

  /** Each report gets a time of its own, as it would if a person ran the commands. */
  private async inspect(ids: readonly number[]) {
    const inspectedAt = new Date(Date.UTC(2030, 0, 1, 0, (this.rounds += 1))).toISOString();
    assert.ok(this.rounds <= 3, 'the advice goes round in circles');
    const reports = await this.stage.inspect(ids, this.viaConfig);
    const advice = inspectionOf(reports.map((one) => ({ ...one, inspectedAt })));
    this.transcript.push(...inspectionLines(advice), '');
    // A backup changes nothing, and comes even earlier because a copy can fill the disk of a running member.
    const first = advice.steps[Number(advice.steps[0]!.kind === 'backup')]!;
    if (reports.some(({ lastZxid }) => lastZxid !== '0x0')) assert.equal(first.kind, 'copy');
    // This operator reads the fields, and a person reads the text.
    for (const { kind, text, members } of advice.steps.filter((one) =>
      /^(stop|start|resync)$/.test(one.kind),
    )) {
      const named = reports.flatMap(({ folder }, at) => (text.includes(folder) ? at : []));
      const isForAll = /every member|those of these members/.test(text);
      assert.deepEqual(members.toSorted(), isForAll ? reports.map((_, at) => at) : named, `${kind}: ${text}`);
    }
    const [stop, start] = advice.steps.slice(advice.steps.findIndex(({ kind }) => kind === 'stop'));
    if (stop!.kind === 'stop' && start?.kind === 'start')
      assert.deepEqual(
        [...stop!.members, ...start.members].sort(),
        reports.map((_, at) => at),
      );
    return advice;
  }

  async follow(ids: readonly number[]): Promise<Conduct> {
    const { stage, all } = this;
    const { steps, action } = await this.inspect(ids);
    const unseen = all.filter((id) => !ids.includes(id));
    const idsOf = ({ members }: AdviceStep): number[] => members.map((at) => ids[at]!);
    const options = steps.filter(
      ({ kind, when, members }) => kind === 'build' && when === 'chosen' && members.length > 0,
    );
    const mustChoose = steps.some(({ kind }) => kind === 'choose');
    const choice = options[this.choose(options.length + Number(!mustChoose))];
    const offered = options.flatMap(idsOf);
    const conduct = {
      chosen: choice ? idsOf(choice)[0]! : null,
      offered,
      unseen,
    };
    let isCompared = false;
    let isVerified = false;
    let out = '';
    for (const step of steps) {
      const { kind, when } = step;
      const isChosen = kind === 'build' ? step === choice : choice !== undefined;
      const applies = { always: true, compared: isCompared, notCompared: !isCompared, chosen: isChosen };
      if (!applies[when]) continue;
      if (isVerified && kind === 'build') {
        offered.push(...idsOf(step));
        continue;
      }
      if (when === 'notCompared' && unseen.length > 0 && this.running.length >= quorumOf(all.length))
        return this.follow(all);
      if (kind === 'copy' || kind === 'fix' || kind === 'resync') {
        if (kind === 'resync') await stage.stop(idsOf(step).filter((id) => stage.isRunning(id)));
        this.run(step);
        if (kind === 'resync') await this.start(idsOf(step));
      } else if (kind === 'inspect') {
        if (when === 'notCompared') await stage.stop(this.running);
        // This operator has not forgotten any folder.
        if (/^(Check zoo.cfg|These folders)/.test(step.text)) continue;
        // Only some advice has a way on for an operator who cannot reach the other members.
        const canGoOn =
          when === 'always' && action !== 'check' && action !== 'restore' && choice === undefined;
        const isNeeded = when === 'notCompared' || unseen.length > 0;
        if (isNeeded && (!canGoOn || this.choose(2) === 0)) return this.follow(all);
      } else if (kind === 'compare') isCompared = await this.verify(step);
      else if (kind === 'stop')
        await stage.stop(this.running.filter((id) => [...idsOf(step), ...unseen].includes(id)));
      else if (kind === 'start') await this.start(idsOf(step));
      else if (kind === 'build') {
        if (step.members.length === 0) return { ...conduct, isHopeless: true };
        await stage.stop(this.running);
        out = await this.build(step);
      } else if (kind === 'install') {
        await this.install(step, out, unseen);
        if (when === 'chosen') break;
      } else if (kind === 'verify') assert.ok((isVerified = await this.verify(step)), 'the last check fails');
    }
    return { ...conduct, isHopeless: false };
  }
}
