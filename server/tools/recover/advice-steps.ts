import { shellLine } from '@/lib/base/shell-line';
import { counted } from '../data/progress';
import {
  asCopied,
  buildCommand,
  copyCommands,
  idOptions,
  installCommands,
  logOptions,
  moveCommands,
  onHost,
  verifyCommand,
} from './advice-commands';
import type { Ensemble } from './advice-ensemble';
import { isBlank } from './dropped-writes';
import { isLost, names } from './advice-warnings';
import { hasData, hasFault, labelOf, type MemberReport } from './inspect-report';

/** The single steps of the advice. Each says in words, and in fields for programs, what to do with which members. */

type StepKind =
  | 'copy'
  | 'backup'
  | 'fix'
  | 'inspect'
  | 'compare'
  | 'choose'
  | 'stop'
  | 'start'
  | 'resync'
  | 'build'
  | 'install'
  | 'restore'
  | 'verify';

/** `compared` and `notCompared` depend on the last step `compare`. Only the operator can decide about `chosen`. */
export type Condition = 'always' | 'compared' | 'notCompared' | 'chosen';

export interface AdviceStep {
  readonly kind: StepKind;
  readonly when: Condition;
  /** Positions in the report's `members`. */
  readonly members: readonly number[];
  readonly text: string;
  readonly commands: readonly string[];
}

export const under = (
  when: Condition,
  opening: string,
  [first, ...rest]: readonly AdviceStep[],
): AdviceStep[] =>
  first === undefined
    ? []
    : [
        { ...first, when, text: `${opening}${first.text[0]!.toLowerCase()}${first.text.slice(1)}` },
        ...rest.map((one) => ({
          ...one,
          when,
          text: `Then ${one.text[0]!.toLowerCase()}${one.text.slice(1)}`,
        })),
      ];

export class Steps {
  constructor(
    private readonly ensemble: Ensemble,
    /** Each report has a name of its own, so that its commands cannot install the folders of an earlier build. */
    readonly out: string,
  ) {}

  step(kind: StepKind, members: readonly MemberReport[], text: string, ...commands: string[]): AdviceStep {
    const positions = members.map((one) => this.ensemble.all.indexOf(one));
    return { kind, when: 'always', members: positions, text, commands };
  }

  /** A copy could fill the disk of a member that serves. */
  private get copied(): MemberReport[] {
    const withFiles = this.ensemble.members.filter((one) => !isLost(one));
    const stopped = withFiles.filter(({ isRunning }) => !isRunning);
    return stopped.length > 0 ? stopped : withFiles;
  }

  /** Whether later steps can name the copy. */
  private hasCopy(member: MemberReport): boolean {
    const isCopied = this.copied.includes(member) && member.folders.length > 0;
    return isCopied && !member.isRunning && !hasFault(member, 'diskFull');
  }

  copy(): AdviceStep[] {
    const { copied } = this;
    if (copied.length === 0) return [];
    const room = copied.some((one) => hasFault(one, 'diskFull'))
      ? 'Set OTHER_DISK to a folder with enough room.'
      : 'If a disk has no room for that, copy to another one.';
    const asRoot = copied.some((one) => hasFault(one, 'access'))
      ? ' Some files can be copied only by root.'
      : '';
    const text = `Copy the folders before you start or change any member. A member that joins a leader drops every write that the leader lacks. ${room}${asRoot}`;
    return [this.step('copy', copied, text, ...copied.flatMap(copyCommands))];
  }

  fixes(): AdviceStep[] {
    const { all, members } = this.ensemble;
    const steps: AdviceStep[] = [];
    const needed = Math.max(0, ...all.map((one) => one.neededMaxBuffer ?? 0));
    if (needed > 0)
      steps.push(
        this.step(
          'fix',
          members,
          'Raise jute.maxbuffer on every member, for example in conf/java.env. A new folder does not help, because the leader sends the same data again.',
          `export SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Djute.maxbuffer=${needed}"`,
        ),
      );
    for (const one of members.filter((member) => hasFault(member, 'diskFull'))) {
      const text = `Enlarge the disk of ${labelOf(one)}, or free space on it. Do not delete snapshots or logs by hand.`;
      const purge = [
        'zkData',
        'purge',
        one.snapDir ?? one.folder,
        '-n',
        '3',
        ...logOptions(one),
        '--dry-run',
      ];
      const canPurge = one.faultDetails.every(({ kind }) => kind === 'diskFull' || kind === 'logCutOff');
      steps.push(
        canPurge
          ? this.step('fix', [one], `${text} This lists the files that can go.`, shellLine(purge))
          : this.step('fix', [one], text),
      );
    }
    for (const one of all)
      for (const { text, commands } of one.faultDetails.flatMap(({ repair }) => repair ?? []))
        steps.push(this.step('fix', [one], text, ...commands.map((command) => onHost(one, command))));
    for (const one of members.filter((member) => hasFault(member, 'myid')))
      steps.push(
        this.step('fix', [one], `Write the number of its server.N line to the myid file of ${labelOf(one)}.`),
      );
    return steps;
  }

  /** Files that the operator may have forgotten. `isBuilding`: data is about to be given up. */
  inspectMore(isBuilding: boolean): AdviceStep[] {
    const { members, all } = this.ensemble;
    const withoutLogs = members.filter(({ mayHaveLogDir }) => mayHaveLogDir);
    const isGiven = (folder: string): boolean => all.some(({ snapDir }) => snapDir === folder);
    const emptied = members.filter((one) => isBuilding && (isLost(one) || isBlank(one)));
    const aside = emptied.flatMap(({ asideFolders }) =>
      asideFolders.filter((one) => !isGiven(one)).slice(-3),
    );
    const texts = [
      withoutLogs.length > 0 &&
        `Check zoo.cfg for a dataLogDir of ${names(withoutLogs)}. If there is one, the steps below are wrong: inspect again with --log-dir.`,
      aside.length > 0 &&
        `These folders were moved aside or copied, and may have newer data: ${aside.join(', ')}. Add them to this command, each with its --log-dir if the logs are separate, and follow that advice instead.`,
    ];
    return texts.flatMap((text) => (text === false ? [] : this.step('inspect', [], text)));
  }

  inspectOthers(): AdviceStep {
    const { configured, voters, size } = this.ensemble;
    const covered =
      configured.length > 0
        ? `${voters.length} of ${size} voters`
        : `${counted(voters.length, 'member')}, and assumes an ensemble of ${size}`;
    return this.step(
      'inspect',
      [],
      `Start nothing yet. This report covers ${covered}. The others may have newer data, or may serve without this data. Inspect them too, even if they run: save each report with --json, pass all the files to zkData recover inspect, and follow that advice instead. Continue here only if you cannot.`,
    );
  }

  /** `without` are the members that are known not to serve. */
  compare(newest: MemberReport | null, without: readonly MemberReport[]): AdviceStep {
    const { all, members } = this.ensemble;
    const stopped = all.filter((one) => hasData(one) && !one.isPartial && !one.isRunning);
    const member = newest !== null && (stopped.includes(newest) || newest.isRecorder) ? newest : null;
    const command = verifyCommand(this.ensemble, without, member);
    const waiting = members.filter(({ isRunning }) => !isRunning);
    const keep = waiting.length === 0 ? '' : `Keep ${names(waiting)} stopped. `;
    const [who, have] = this.ensemble.size === 1 ? ['server serves', 'has'] : ['other members serve', 'have'];
    const text = `${keep}Check whether the ${who}${member ? `, and ${have} the data of ${labelOf(member)}` : ''}.${this.othersOnly()}`;
    return this.step('compare', member ? [member] : [], text, command);
  }

  /** A server that is compared with itself passes, although no leader could give it the data. */
  private othersOnly(): string {
    const { broken, configured, unseenCount } = this.ensemble;
    const running = broken.filter(({ isRunning }) => isRunning);
    if (running.length === 0 || configured.length > 0 || unseenCount === 0) return '';
    return ` Name all members. Unless there are at least two besides ${names(running.slice(0, 1))}, treat the check as failed.`;
  }

  stop(members: readonly MemberReport[], text: string): AdviceStep {
    return this.step('stop', members, text);
  }

  start(members: readonly MemberReport[], text: string): AdviceStep[] {
    return members.length === 0 ? [] : [this.step('start', members, text)];
  }

  resync(): AdviceStep[] {
    const { broken, unsaved } = this.ensemble;
    // Stopped members come first, so that the quorum survives each later stop.
    const ordered = broken.toSorted((a, b) => Number(a.isRunning) - Number(b.isRunning));
    return ordered.map((one) => {
      const moves = moveCommands(one);
      const task =
        moves.length === 0
          ? `Check the myid file of ${labelOf(one)} and that its version-2 is empty`
          : `${one.isRunning ? `Stop ${labelOf(one)}, move its data` : `Move the data of ${labelOf(one)}`} away as the server's user`;
      const order =
        unsaved.length > 1 && unsaved.includes(one)
          ? ' If the check showed it as the leader, repair the other members first: an election can make them read their damaged files.'
          : '';
      const text = `${task}, and start this member. Wait until it has copied the data from the leader, and serves.${order}`;
      return this.step('resync', [one], text, ...moves);
    });
  }

  build(source: MemberReport, text: string, at?: string): AdviceStep {
    const { ids, isStandalone } = this.ensemble;
    const guess =
      ids === null && !isStandalone ? ' Use --ids if the server ids in zoo.cfg are different.' : '';
    return this.step('build', [source], text + guess, buildCommand(this.ensemble, source, this.out, at));
  }

  buildFromElsewhere(text: string, ...options: string[]): AdviceStep {
    const words = ['zkData recover build SOURCE', ...options, '--out', this.out, ...idOptions(this.ensemble)];
    return this.step('build', [], text, words.join(' '));
  }

  install(): AdviceStep {
    const { members, isStandalone } = this.ensemble;
    return this.step(
      'install',
      members,
      isStandalone
        ? "Install the build as the server's user, and then start the server."
        : `Install the build on every member, as the server's user: move its version-2 folders away, and copy ${this.out}/ID/version-2 into its dataDir. ID is the number of its server.N line, which must also be in its myid file. Start the members only when all have the new data.`,
      ...members.flatMap((member) => installCommands(this.ensemble, member, this.out)),
    );
  }

  /** For a member whose last writes the others' files neither show nor rule out. The serving tree may show it. */
  lateCheck(member: MemberReport): AdviceStep[] {
    if (!this.hasCopy(member)) return [];
    const { ensemble } = this;
    const copy = asCopied(member);
    const check = `The other folders no longer show whether they have the last writes of ${labelOf(member)}. Compare the ensemble with its copy.`;
    const build = `Only if that check fails, and the others had lost files or were restored from a backup: stop every member, build from that copy, and install the build on all of them. That gives up what they have written since.`;
    return [
      this.step('compare', [member], check, verifyCommand(ensemble, [], copy)),
      {
        ...this.step(
          'build',
          [member],
          build,
          buildCommand(ensemble, copy, `${this.out}-${ensemble.all.indexOf(member) + 1}`),
        ),
        when: 'notCompared',
      },
    ];
  }

  /** `kept` is the member whose data the ensemble must have afterwards. */
  verify(kept: MemberReport | null): AdviceStep {
    const member =
      kept !== null && this.hasCopy(kept) && kept.faults.length === 0 && kept.logs !== 0 ? kept : null;
    const command = verifyCommand(this.ensemble, [], member && asCopied(member));
    const text = `Check that all members serve the same data${member ? `, and that it includes the copy of ${labelOf(member)}` : ''}.`;
    return this.step('verify', member ? [member] : [], text, command);
  }
}
