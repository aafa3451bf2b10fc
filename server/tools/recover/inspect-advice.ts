import type { StartOrder } from '@/lib/data/recovery/election';
import { counted } from '../data/progress';
import { stampOf, verifyCommand } from './advice-commands';
import { Ensemble } from './advice-ensemble';
import { MemorySteps } from './advice-memory';
import { Steps, under, type AdviceStep } from './advice-steps';
import {
  conflictWarning,
  dataWarnings,
  droppedWarning,
  hasEmptyTree,
  inputWarnings,
  names,
} from './advice-warnings';
import type { DroppedWrites } from './dropped-writes';
import { droppedWrites, historiesOf, outsideEpochOf, unconfirmed } from './inspect-newest';
import { hasFault, labelOf, type MemberReport } from './inspect-report';

/** Plans the next steps, so that no member with writes that must be kept joins a leader without them. */

export interface Advice {
  /**
   * `check` means that the operator must choose the data. `restore` means that no folder has any.
   *
   * `start` and `resync` start the members, in the given order if there is one. `build` means that no order keeps all
   * writes. With `resyncOrBuild`, voters are missing from the report: inspect them, or compare with those that serve,
   * before any member starts.
   */
  readonly action: 'start' | 'resync' | 'resyncOrBuild' | 'build' | 'restore' | 'check';
  readonly warnings: readonly string[];
  readonly steps: readonly AdviceStep[];
}

type Plan = Pick<Advice, 'action' | 'steps'> & { readonly warnings?: readonly string[] };

const stopAll = 'Stop every member, including observers';

function summaryOf({ znodes, lastWriteAt, lastZxid }: MemberReport): string {
  const size = znodes === null ? '' : `${counted(znodes, 'znode')}, `;
  return `${size}last written ${lastWriteAt === null ? 'at an unknown time' : `at ${lastWriteAt}`}, zxid ${lastZxid}`;
}

class Planner {
  private readonly steps: Steps;
  private readonly memory: MemorySteps;

  constructor(
    private readonly ensemble: Ensemble,
    out: string,
  ) {
    this.steps = new Steps(ensemble, out);
    this.memory = new MemorySteps(ensemble, this.steps);
  }

  advise(): Advice {
    const { action, steps, warnings = [] } = this.plan();
    return {
      action,
      warnings: [...inputWarnings(this.ensemble.all), ...this.memory.warnings(), ...warnings],
      steps: [
        ...this.memory.backup(),
        ...this.steps.copy(),
        ...this.steps.fixes(),
        ...this.steps.inspectMore(action !== 'start' && action !== 'resync'),
        ...steps,
        ...(steps.some(({ kind }) => kind === 'restore') ? [] : this.memory.lateCheck()),
      ],
    };
  }

  private plan(): Plan {
    const { ensemble } = this;
    const { all, newest } = ensemble;
    const unknown = all.filter((one) => one.isUnread || hasFault(one, 'otherData'));
    if (unknown.length > 0) return this.undecided(unknown);
    const histories = historiesOf(all);
    if (histories.length > 1) return { ...this.choose(histories), warnings: [conflictWarning(histories)] };
    const warnings = dataWarnings(ensemble);
    if (this.memory.isOnlySource) return { ...this.keepMemory(), warnings };
    if (newest === null) return { action: 'restore', warnings, steps: this.withoutData() };
    const dropped = droppedWrites(newest, all);
    warnings.push(...dropped.map((one) => droppedWarning(one, newest)));
    if (dropped.some(({ isAcknowledged }) => isAcknowledged))
      return { ...this.choose([...dropped.map(({ member }) => member), newest]), warnings };
    const outside = newest.isRecorder ? [] : outsideEpochOf(newest, ensemble.intactVoters);
    if (outside.length >= ensemble.quorum) return this.twoEnsembles(newest, outside, warnings);
    const others = ensemble.unseenCount > 0 ? [this.steps.inspectOthers()] : [];
    const { action, steps } = this.keep(newest);
    const late = unconfirmed(newest, ensemble.members).flatMap((one) => this.steps.lateCheck(one));
    const rest = [
      ...others,
      ...this.alternatives(newest, dropped),
      ...steps,
      this.steps.verify(newest),
      ...late,
    ];
    return { action, warnings, steps: rest };
  }

  private undecided(unknown: readonly MemberReport[]): Plan {
    const text = `Do not start or replace any member yet. Solve the problems of ${names(unknown)}, and inspect the folders again.`;
    return {
      action: 'check',
      warnings: [`Not all files of ${names(unknown)} could be used, and they may have the newest data.`],
      steps: [this.steps.step('inspect', unknown, text)],
    };
  }

  /** No folder has all writes, so only the operator can say which ones to give up. */
  private choose(sources: readonly MemberReport[]): Plan {
    const { steps, ensemble } = this;
    const text =
      'Do not start these members together: one side would lose its writes. Check the paths, and whether members that had lost their data elected a leader of their own. Then choose the data to keep, and run one of the builds below. To choose again, remove its output first. zoodeck open shows a folder, and can export what only the other side has.';
    const builds = sources.map((one) => ({
      ...steps.build(one, `To keep the data of ${labelOf(one)} (${summaryOf(one)}), build from it.`),
      when: 'chosen' as const,
    }));
    const first = ensemble.unseenCount > 0 ? [steps.inspectOthers()] : [];
    const stop = steps.stop(ensemble.members, `${stopAll}.`);
    return {
      action: 'check',
      steps: [
        ...first,
        steps.step('choose', sources, text),
        stop,
        ...builds,
        ...this.earlierTrees().map((one) => ({ ...one, when: 'chosen' as const })),
        steps.install(),
        steps.verify(null),
      ],
    };
  }

  /** One build for each tree that another one has replaced. */
  private earlierTrees(): AdviceStep[] {
    const trees = this.ensemble.all.flatMap((one) =>
      one.earlierTrees.slice(-1).map((tree) => ({ one, ...tree })),
    );
    return [...Map.groupBy(trees, ({ zxid, znodes }) => `${zxid} ${znodes}`).values()].map(([tree]) => {
      const { one, zxid, znodes } = tree!;
      const text = `Only if you need the earlier tree with ${counted(znodes, 'znode')}: stop every member, and build new folders from ${labelOf(one)} at ${zxid}. That gives up all later writes.`;
      return this.steps.build(one, text, zxid);
    });
  }

  /** Data that the plan gives up, although the operator may want it. */
  private alternatives(newest: MemberReport, dropped: readonly DroppedWrites[]): AdviceStep[] {
    const { steps } = this;
    const builds = dropped.map(({ member }) =>
      steps.build(
        member,
        `Only if the others lost files, or were restored from a backup: stop every member, and build new folders from ${labelOf(member)}. That gives up what they have written since.`,
      ),
    );
    builds.push(...this.earlierTrees());
    if (hasEmptyTree(newest))
      builds.push(
        steps.buildFromElsewhere(
          "If the ensemble had data, keep every member stopped. Build new folders from the console's recorder/CLUSTER folder, with a TIME before the loss, or from a saved snapshot, without --at.",
          '--at TIME',
        ),
      );
    if (builds.length === 0) return [];
    const install = steps.install();
    const text = `Only after such a build, and instead of the steps below: ${install.text.replace(/^I/, 'i')}`;
    return [
      ...builds,
      { ...install, text },
      {
        ...steps.verify(null),
        text: 'After that installation, check that all members serve the same data. You are then done.',
      },
    ].map((one) => ({ ...one, when: 'chosen' }));
  }

  /** No folder has what the running members serve. They pass it on if a quorum can stay up, or else the backup does. */
  private keepMemory(): Plan {
    const { ensemble, steps, memory } = this;
    const { members, broken, newest, size, quorum, unseenCount } = ensemble;
    const stopped = members.filter(({ isRunning }) => !isRunning);
    const rebuilt = memory.rebuild(`${size === 1 ? 'Stop the server' : stopAll}.`);
    if (size === quorum) return { action: 'build', steps: [...rebuilt, steps.verify(null)] };
    const waiting = stopped.filter((one) => !broken.includes(one));
    const joining = [...steps.start(waiting, `Start ${names(waiting)}.`), ...steps.resync()];
    return {
      action: 'resyncOrBuild',
      steps: [
        ...(unseenCount > 0 ? [steps.inspectOthers()] : []),
        steps.compare(newest, stopped),
        ...under('compared', 'Only if that check passes: ', joining),
        ...under(
          'notCompared',
          'Only if the check fails, and you give up whatever only other members have: ',
          rebuilt,
        ),
        steps.verify(null),
      ],
    };
  }

  /** The steps after which every member has the data of `newest`. */
  private keep(newest: MemberReport): Plan {
    const { ensemble, steps } = this;
    const { members, broken, mayServe, isQuorumRunning } = ensemble;
    const isServing = isQuorumRunning && ensemble.startOrder(true).kind === 'join';
    const order = isQuorumRunning && !isServing ? ({ kind: 'build' } as const) : ensemble.startOrder(false);
    const action = order.kind === 'build' ? 'build' : broken.length > 0 ? 'resync' : 'start';
    const running = members.filter(({ isRunning }) => isRunning);
    // A recorder that was read later is ahead of the members that it follows.
    const isLacking = isQuorumRunning && !isServing && !newest.isRecorder;
    if (!mayServe || isLacking || (ensemble.size === 1 && broken.length > 0))
      return { action, steps: this.coldStart(newest, order) };
    const waiting = members.filter((one) => !running.includes(one) && !broken.includes(one));
    const joining = [...steps.start(waiting, `Start ${names(waiting)}.`), ...steps.resync()];
    const compare = steps.compare(
      newest,
      members.filter((one) => !running.includes(one)),
    );
    const joined = under('compared', 'Only if that check passes: ', joining);
    if (isQuorumRunning) {
      const again = steps.step('inspect', members, `${stopAll}, and inspect them all again.`);
      const outcome = broken.length > 0 ? 'resync' : 'start';
      return {
        action: outcome,
        steps: [compare, ...joined, ...under('notCompared', 'If the check fails: ', [again])],
      };
    }
    const alone = under(
      'notCompared',
      'If the others serve without this data, go back and inspect them. Only if none serves, and you give up whatever they have: ',
      this.coldStart(newest, order),
    );
    return { action: action === 'build' ? 'resyncOrBuild' : action, steps: [compare, ...joined, ...alone] };
  }

  /** For an ensemble in which no leader serves, or only one that must go. */
  private coldStart(newest: MemberReport, order: StartOrder<MemberReport>): AdviceStep[] {
    const { ensemble, steps } = this;
    const { members, broken, unseenCount, configured, isStandalone, size } = ensemble;
    const assumption = isStandalone
      ? ' If it is to join other members, inspect all of them together first.'
      : configured.length === 0 && unseenCount === 0
        ? ` If the ensemble has more than ${size} voters, inspect those first.`
        : '';
    if (order.kind !== 'any' && order.kind !== 'ordered') return this.rebuild(newest);
    const intact = members.filter((one) => !broken.includes(one));
    if (order.kind === 'any' && broken.length === 0) {
      const reason = hasEmptyTree(newest)
        ? 'Only if the tree is meant to be empty:'
        : 'No folder has to be replaced, and whichever member leads has the newest data.';
      return steps.start(intact, `${reason} Start those of these members that are stopped.${assumption}`);
    }
    const first = order.kind === 'any' ? ensemble.intactVoters : order.first;
    const later = intact.filter((one) => !first.includes(one));
    const waiting = members.filter((one) => !first.includes(one));
    const unseen = unseenCount > 0 ? ['the members that are not in this report'] : [];
    const stopped = [...(waiting.length > 0 ? [names(waiting)] : []), ...unseen].join(', and ');
    const winner = first.includes(newest) ? newest : first[0]!;
    const rest = first.filter((one) => one !== winner);
    return [
      steps.stop(
        waiting,
        `Make sure that ${stopped} cannot run, not even by an automatic restart. Only the members of the next step may vote.`,
      ),
      ...steps.start(
        first,
        `Start ${labelOf(winner)} first, which has the newest data${rest.length > 0 ? `, and then only ${names(rest)}` : ''}. Wait until they serve, and do not continue otherwise.${assumption}`,
      ),
      ...steps.start(later, `Start ${names(later)}.`),
      ...steps.resync(),
    ];
  }

  private rebuild(newest: MemberReport): AdviceStep[] {
    const { ensemble, steps } = this;
    const { members, intactVoters, quorum, size, isStandalone } = ensemble;
    const reason = isStandalone
      ? 'There is no other member to copy the data from.'
      : intactVoters.length < quorum
        ? `The intact folders are not a quorum (${intactVoters.length} of ${size}).`
        : `The others would elect, or have elected, a leader without the last writes of ${labelOf(newest)}.`;
    const build = newest.isPartial
      ? steps.buildFromElsewhere(
          "Build new folders from the console's recorder/CLUSTER folder or from a saved snapshot, because no given folder has a whole tree.",
        )
      : steps.build(newest, `Build new folders from ${labelOf(newest)}.`);
    return [steps.stop(members, `${stopAll}. ${reason}`), build, steps.install()];
  }

  private twoEnsembles(newest: MemberReport, outside: readonly MemberReport[], warnings: string[]): Plan {
    const { steps, ensemble } = this;
    const danger = `${names(outside)} are a quorum, and have not accepted the epoch of ${labelOf(newest)}. They would elect a leader without it, and lose that leader's writes when it joins.`;
    const text = `${stopAll}. If these are old reports, inspect the folders again. If zkData recover build wrote ${labelOf(newest)}, either install the folders of that build on all members, or put back the data that it replaced.`;
    const build = steps.build(
      newest,
      `Otherwise the others have old copies. Build new folders from ${labelOf(newest)}.`,
    );
    return {
      action: 'check',
      warnings: [...warnings, danger],
      steps: [
        ...(ensemble.unseenCount > 0 ? [steps.inspectOthers()] : []),
        steps.stop(ensemble.members, text),
        build,
        steps.install(),
        steps.verify(newest),
      ],
    };
  }

  private withoutData(): AdviceStep[] {
    const { steps, ensemble } = this;
    const text =
      'No given folder has data that can be read. Check the paths and mounts, and inspect the other members.';
    const compare = 'Check whether the other members serve the data that you expect.';
    return [
      steps.step('inspect', [], text),
      ...(ensemble.size === 1
        ? []
        : [
            steps.step('compare', [], compare, verifyCommand(ensemble, ensemble.members)),
            ...under('compared', 'Only if they do: ', steps.resync()),
          ]),
      ...under(ensemble.size === 1 ? 'chosen' : 'notCompared', 'Only if no member has data: ', [
        steps.buildFromElsewhere(
          "Build new folders from the console's recorder/CLUSTER folder or from a saved snapshot.",
        ),
        steps.install(),
      ]),
    ];
  }
}

export const adviceFor = (all: readonly MemberReport[], newest: MemberReport | null): Advice =>
  new Planner(new Ensemble(all, newest), `recovered-${stampOf(new Date().toISOString())}`).advise();
