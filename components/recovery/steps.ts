import type { RecoveryMember, RecoveryResponse } from '@/lib/api/recovery';
import { downloadKey, isBack, membersToCompare, undecidedKey, type Choice } from './choice';
import {
  backupCommand,
  buildCommands,
  compareCommand,
  copyCommands,
  inspectCommand,
  installCommand,
  reportCommands,
  serverCommand,
  setAsideCommand,
  unpackCommand,
  verifyCommand,
  type BuildRequest,
  type Command,
} from './commands';

/** The steps of each plan. A step is done only if the console has observed its result. Pure. */

export interface RecoveryStep {
  /** A key below `recovery.steps`. */
  readonly id:
    | 'backup'
    | 'check'
    | 'order'
    | 'startInOrder'
    | 'compare'
    | 'restart'
    | 'stopAll'
    | 'inspect'
    | 'build'
    | 'unpack'
    | 'copy'
    | 'install'
    | 'startAll'
    | 'others'
    | 'stop'
    | 'setAside'
    | 'start'
    | 'verify';
  /** `unseen`: the console cannot observe it. `blocked`: it would be dangerous now, so it has no commands. */
  readonly state: 'done' | 'waiting' | 'unseen' | 'failed' | 'blocked';
  readonly commands: readonly Command[];
}

/** A key below `recovery.verdicts`. */
export type RecoveryVerdict =
  | RecoveryResponse['situation']
  | 'unseenMember'
  | 'afterLoss'
  | 'empty'
  | 'zxidBack'
  | 'fewerZnodes'
  | 'mayBeOlder'
  | 'olderSource'
  | 'uncompared'
  | 'resumed'
  | 'incomplete'
  | 'recovered';

const isDown = (situation: RecoveryResponse['situation']): boolean =>
  situation === 'noQuorum' || situation === 'stopped' || situation === 'unreachable';

function ensembleVerdict(
  { situation, outage, members }: RecoveryResponse,
  { plan, source }: Choice,
): RecoveryVerdict {
  if (isDown(situation) && outage?.hasLostData) return 'afterLoss';
  const isServing = situation === 'healthy' || situation === 'memberFailing' || situation === 'dataLost';
  if (!isServing || !outage?.end) return situation;
  const { outcome, isRebuilt } = outage.end;
  const isIntended = plan === 'time' && isRebuilt && outcome === 'fewerZnodes';
  if (outcome !== 'intact' && outcome !== 'unknown' && !isIntended) return outcome;
  if (situation === 'dataLost') return situation;
  if (!isRebuilt)
    return situation !== 'healthy' ? situation : outcome === 'unknown' ? 'uncompared' : 'resumed';
  if (plan !== 'time' && source.isBehind) return 'olderSource';
  if (situation === 'healthy') return 'recovered';
  return members.every((one) => one.state === 'unlisted' || isBack(one, outage.since))
    ? situation
    : 'incomplete';
}

export function recoveryVerdictOf(view: RecoveryResponse, choice: Choice): RecoveryVerdict {
  const verdict = ensembleVerdict(view, choice);
  return verdict === 'memberFailing' && membersToCompare(view).length > 0 ? 'unseenMember' : verdict;
}

const losses: readonly RecoveryVerdict[] = [
  'empty',
  'zxidBack',
  'fewerZnodes',
  'mayBeOlder',
  'olderSource',
  'dataLost',
];
export const isLoss = (verdict: RecoveryVerdict): boolean => losses.includes(verdict);

const unseen = (id: RecoveryStep['id'], commands: readonly Command[]): RecoveryStep => ({
  id,
  state: 'unseen',
  commands,
});

/** The console starts and stops the members of its bundled ensemble. */
const serverCommands = (view: RecoveryResponse, action: 'start' | 'stop', hosts: readonly Command['on'][]) =>
  view.isBundled ? [] : hosts.map((on) => serverCommand(action, on));

/** A step that concerns all members cannot be seen completely if the connection string leaves one out. */
const observed = (isDone: boolean, members: readonly RecoveryMember[]): RecoveryStep['state'] =>
  members.some(({ state }) => state === 'unlisted') ? 'unseen' : isDone ? 'done' : 'waiting';

/**
 * The first attempt, for members that are only stopped. Empty while members serve, and after a loss. The console cannot
 * see which member would win the election, so the order comes from `inspect`.
 */
export function firstSteps(view: RecoveryResponse): RecoveryStep[] {
  const { situation, members, outage, kind } = view;
  if (!isDown(situation) || outage?.hasLostData) return [];
  const backup = unseen('backup', members.map(backupCommand));
  if (kind === 'standalone')
    return [
      backup,
      unseen('check', members.map(inspectCommand)),
      { id: 'restart', state: 'waiting', commands: serverCommands(view, 'start', members) },
    ];
  return [
    backup,
    unseen('order', reportCommands(members)),
    { id: 'startInOrder', state: 'waiting', commands: serverCommands(view, 'start', ['ordered']) },
  ];
}

/** A source that missed elections does not know their epochs. */
function epochFor({ epochs }: RecoveryResponse, { source }: Choice): number | null {
  const isCurrent =
    source.member !== undefined && !source.isAfterLoss && source.zxid !== null && epochs !== null;
  return isCurrent && BigInt(source.zxid) >> 32n >= epochs.highest ? null : (epochs?.suggested ?? null);
}

function rebuildSteps(view: RecoveryResponse, choice: Choice): RecoveryStep[] {
  const { outage, situation, kind, isBundled } = view;
  const { source, plan, at } = choice;
  const out = choice.out ?? '';
  // A standalone server ignores its id.
  const members = view.members.map((one) => (kind === 'standalone' ? { ...one, serverId: '1' } : one));
  const request: BuildRequest = {
    members,
    source: source.member ?? source.span?.folder ?? null,
    out,
    epoch: epochFor(view, choice),
    ...(plan === 'time' && { at }),
  };
  const verdict = recoveryVerdictOf(view, choice);
  const isRebuilt = outage?.end?.isRebuilt === true && !isLoss(verdict) && !choice.isNewAttempt;
  const wasStopped = outage !== null && outage.stoppedAt !== null && (outage.end === null || isRebuilt);
  const copies = copyCommands(request, isBundled);
  const withOut = (id: RecoveryStep['id'], commands: readonly Command[]) =>
    unseen(id, choice.out === null ? [] : commands);
  const made =
    source.key === downloadKey
      ? withOut('unpack', [unpackCommand(out)])
      : withOut('build', source.key === undecidedKey ? [] : buildCommands(request));
  const reports = kind === 'standalone' ? members.map(inspectCommand) : reportCommands(members);
  const allServe = members.every(({ state }) => state === 'serving');
  return [
    {
      id: 'stopAll',
      state: observed(situation === 'stopped' || wasStopped, members),
      commands: serverCommands(view, 'stop', members),
    },
    unseen('backup', members.map(backupCommand)),
    ...(made.id === 'build' ? [unseen('inspect', reports)] : []),
    { ...made, state: isRebuilt ? 'done' : 'unseen' },
    ...(copies.length === 0 ? [] : [withOut('copy', copies)]),
    withOut(
      'install',
      members.map((member) => installCommand(member, out, kind === 'standalone')),
    ),
    {
      id: 'startAll',
      state: isLoss(verdict) ? 'failed' : observed(isRebuilt && allServe, members),
      commands: serverCommands(view, 'start', members),
    },
    unseen('verify', [verifyCommand(members)]),
  ];
}

function memberSteps(view: RecoveryResponse, choice: Choice): RecoveryStep[] {
  const { situation, members } = view;
  const { member } = choice;
  const others = members.filter((one) => one !== member && one.state === 'serving');
  const voters = (some: readonly RecoveryMember[]) => some.filter(({ isObserver }) => !isObserver).length;
  const isNeeded = !member.isObserver && member.state === 'serving' && voters(others) * 2 <= voters(members);
  // After a loss, this member may have the only copy of the data.
  const { isRebuilt = false, outcome } = view.outage?.end ?? {};
  const verdict = recoveryVerdictOf(view, choice);
  const isLost = isLoss(verdict) && verdict !== 'mayBeOlder' && (!isRebuilt || outcome === 'empty');
  const isSafe = (situation === 'healthy' || situation === 'memberFailing') && !isNeeded && !isLost;
  if (!isSafe || member.advice === 'rebuild') return [{ id: 'others', state: 'blocked', commands: [] }];
  const hasReturned = member.state === 'serving' && member.stoppedAt !== null && !member.isFailing;
  return [
    { id: 'others', state: 'done', commands: [verifyCommand(others), inspectCommand(member)] },
    {
      id: 'stop',
      state: observed(member.state === 'stopped' || hasReturned, [member]),
      commands: serverCommands(view, 'stop', [member]),
    },
    unseen('backup', [backupCommand(member)]),
    ...(member.advice === 'compare' ? [unseen('compare', [compareCommand(member, others)])] : []),
    unseen('setAside', [setAsideCommand(member)]),
    {
      id: 'start',
      state: observed(hasReturned, [member]),
      commands: serverCommands(view, 'start', [member]),
    },
    unseen('verify', [verifyCommand(members)]),
  ];
}

export const stepsOf = (view: RecoveryResponse, choice: Choice): RecoveryStep[] =>
  choice.plan === 'member' ? memberSteps(view, choice) : rebuildSteps(view, choice);
