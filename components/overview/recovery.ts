import type { OverviewResponse } from '@/lib/api/overview';
import type { Problem } from '@/lib/api/problems';

/** Which voters are missing, and how many are needed, after the quorum is lost or there has long been no leader. */

export interface Recovery {
  /** Voters that are down, the one last seen with the highest zxid first. */
  readonly start: readonly { readonly member: string; readonly zxid: string | null }[];
  /** How many more voters a majority needs. Null if votes are weighted. */
  readonly missing: number | null;
  /** False if the members may be running, out of the console's reach. */
  readonly isCertain: boolean;
}

/** Longer than an election. If there is still no leader, a running member is unusable, for example with a full disk. */
const electionMs = 20_000;

type Health = Pick<OverviewResponse, 'members' | 'quorum' | 'problems' | 'refreshedAt'>;

/** Whether members must be started. It is never true only because the console cannot reach them. */
function needsStart({ members, problems, refreshedAt }: Health): boolean {
  const mayHaveStopped = (words: Problem['words']) =>
    words?.writes !== 'unknown' || members.some(({ presence }) => presence === 'down');
  return problems.some(
    ({ kind, since, words }) =>
      (kind === 'noLeader' &&
        (words?.lost === 'yes' || refreshedAt - since >= electionMs) &&
        mayHaveStopped(words)) ||
      (kind === 'noneAnswers' && words?.how === 'refused'),
  );
}

export function recoveryOf(health: Health): Recovery | null {
  const { members, quorum } = health;
  if (!needsStart(health)) return null;
  const order = (zxid: string | null) => (zxid === null ? -1n : BigInt(zxid));
  const silent = members.filter(
    ({ name, up, lastSeen }) => !up && lastSeen.role !== 'observer' && !quorum.removed?.includes(name),
  );
  const start = silent
    .map(({ name, lastSeen }) => ({ member: name, zxid: lastSeen.zxid }))
    .sort((left, right) => {
      const one = order(left.zxid);
      const other = order(right.zxid);
      return one === other ? left.member.localeCompare(right.member) : one > other ? -1 : 1;
    });
  if (start.length === 0) return null;
  const { voters, votersUp, grouped } = quorum;
  const missing =
    quorum.holds !== false ||
    quorum.votersUnknown !== undefined ||
    grouped ||
    voters === null ||
    votersUp === null
      ? null
      : Math.floor(voters / 2) + 1 - votersUp;
  return { start, missing, isCertain: silent.every(({ presence }) => presence === 'down') };
}
