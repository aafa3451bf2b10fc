import type { RestartRefusal, RestartResponse, RestartStep } from '@/lib/api/members';
import type { LeaderTerm, MemberView, OverviewResponse } from '@/lib/api/overview';
import { type EnsembleConfig, isQuorum } from '@/lib/services/core/probes/membership/ensemble-config';

/**
 * Advises on a rolling restart, from the last probes: the order, and whether the next member may restart now. Observers
 * go first, then followers, then the leader, so that there is at most one election.
 */

export interface EnsembleFacts {
  readonly members: readonly MemberView[];
  readonly quorum: OverviewResponse['quorum'];
  readonly config: EnsembleConfig | null;
  readonly newestTerm: LeaderTerm | null;
  readonly now: number;
}

export interface RestartFacts extends EnsembleFacts {
  /** When each member was last seen to start, after `since`. */
  readonly restartedAt: ReadonlyMap<string, number>;
  readonly since: number | null;
}

/** After an election, sessions need time to move and followers to catch up. */
const usualSettleMs = 60_000;
const behindMaxMs = 2_000;

export const restartRank = { observer: 0, follower: 1, leader: 2 } as const;
type Role = keyof typeof restartRank;

/** For a member that is down, the role comes from the configuration. */
export function restartRole(member: MemberView, config: EnsembleConfig | null): Role {
  if (member.role === 'observer' || member.role === 'leader') return member.role;
  const server = config?.servers.find(({ id }) => id === member.serverId);
  return server?.role === 'observer' ? 'observer' : 'follower';
}

function stepsOf({ members, config, restartedAt, since }: RestartFacts): RestartStep[] {
  const steps = members
    .map((member) => {
      const doneAt = since === null || !member.up ? null : (restartedAt.get(member.name) ?? null);
      return { member: member.name, role: restartRole(member, config), doneAt, up: member.up };
    })
    .sort(
      (left, right) =>
        Number(left.doneAt === null) - Number(right.doneAt === null) ||
        (left.doneAt ?? 0) - (right.doneAt ?? 0) ||
        restartRank[left.role] - restartRank[right.role],
    );
  const down = since === null ? undefined : steps.find(({ up }) => !up);
  const next = down ?? steps.find(({ doneAt }) => doneAt === null);
  return steps.map((step) => ({
    member: step.member,
    role: step.role,
    doneAt: step.doneAt,
    state: step.doneAt !== null ? 'done' : step !== next ? 'waiting' : step === down ? 'restarting' : 'next',
  }));
}

/** Whether the other running members form a quorum without this one, or null if that is unknown. */
function hasQuorumWithout(name: string, { members, quorum, config }: EnsembleFacts): boolean | null {
  const member = members.find((one) => one.name === name)!;
  if (restartRole(member, config) === 'observer') return quorum.holds;
  const allHaveIds = members.every(({ serverId }) => serverId !== null);
  if (config === null || !allHaveIds || quorum.unlisted.length > 0) {
    return quorum.canLose === null ? null : quorum.canLose >= 1;
  }
  const rest = members
    .filter((one) => one.up && one.name !== name && ready(one))
    .map(({ serverId }) => serverId!);
  return isQuorum(config, new Set(rest));
}

function ready({ role }: MemberView): boolean {
  return role === 'leader' || role === 'follower';
}

/** Returns why the member `next` may not restart now. The last election must be at least `settleMs` ago. */
export function restartRefusals(
  facts: EnsembleFacts,
  next: string | undefined,
  settleMs: number,
): RestartRefusal[] {
  const { members, quorum, newestTerm, now } = facts;
  const refusals: RestartRefusal[] = [];
  const refuse = (why: RestartRefusal['why'], named: readonly string[] = [], waitMs: number | null = null) =>
    refusals.push({ why, members: [...named], waitMs });
  const named = (test: (member: MemberView) => boolean) => members.filter(test).map(({ name }) => name);
  if (quorum.mode === 'standalone') refuse('standalone');
  if (quorum.mode === 'unknown') refuse('unknown');
  if (refusals.length > 0) return refusals;
  const down = named(({ up }) => !up);
  if (down.length > 0) refuse('down', down);
  const unread = named(
    ({ up, role }) => up && (role === 'unknown' || role === 'looking' || role === 'readOnly'),
  );
  if (unread.length > 0) refuse('unread', unread);
  if (!members.some(({ role }) => role === 'leader')) refuse('noLeader');
  const behind = named(({ lag }) => lag !== null && lag.ms >= behindMaxMs);
  if (behind.length > 0) refuse('behind', behind);
  const settledMs = newestTerm === null || newestTerm.to !== null ? settleMs : now - newestTerm.from;
  if (settledMs < settleMs) refuse('recentElection', [], settleMs - settledMs);
  if (next === undefined || down.length > 0) return refusals;
  if (quorum.needed !== undefined) {
    if (quorum.needed.includes(next)) refuse('serverLists', [next]);
    return refusals;
  }
  const spare = hasQuorumWithout(next, facts);
  if (spare === null) refuse('hidden', quorum.unlisted);
  else if (!spare) refuse('noSpare', [next]);
  return refusals;
}

export function restartAdvice(facts: RestartFacts): RestartResponse {
  const { since, now } = facts;
  const steps = facts.quorum.mode === 'ensemble' ? stepsOf(facts) : [];
  const head = { since, at: now, steps };
  if (steps.length > 0 && steps.every(({ state }) => state === 'done'))
    return { ...head, state: 'finished', refusals: [] };
  const refusals = restartRefusals(
    facts,
    steps.find(({ state }) => state === 'next' || state === 'restarting')?.member,
    usualSettleMs,
  );
  // It is expected that the one member being restarted is down or catching up.
  const expected = refusals.every(({ why, members }) => transient.has(why) && members.length <= 1);
  const isInProgress = steps.some(({ state }) => state === 'done' || state === 'restarting');
  const state = refusals.length === 0 ? 'ready' : isInProgress && expected ? 'hold' : 'refused';
  return { ...head, state, refusals };
}

/** Conditions that clear by themselves while a member comes back. */
const transient: ReadonlySet<RestartRefusal['why']> = new Set([
  'down',
  'unread',
  'behind',
  'noLeader',
  'recentElection',
]);
