import type { CriterionReason } from '@/lib/api/health-criteria';
import { isLooking, isRefused, isSpread, servingRole } from '../quorum/observations';
import type { Availability, JudgedMember } from '../quorum/quorum';
import { type Episode, lengthOf, overlap, stallMinMs } from './episodes';

/** Concludes from the members whether the cluster as a whole serves its clients. Pure. */

/** The kinds of outage are those that the members confirm. `silent`: none is seen to serve, and the reason is unknown. */
export type ServiceState = 'up' | 'stall' | 'noLeader' | 'noAnswer' | 'silent' | null;

export const listedMembers = ({ members }: Availability): JudgedMember[] =>
  members.filter(({ isRemoved }) => !isRemoved);

export const listedVoters = (found: Availability): JudgedMember[] =>
  listedMembers(found).filter(({ row }) => row.lastRole !== 'observer' || row.sharedAt !== null);

/** Returns the number of voters. If it is unknown, a high guess avoids reporting an outage because a minority is down. */
function voterCount(found: Availability): number {
  const listed = listedVoters(found);
  const isAlone = found.members.length === 1 && (listed[0]?.row.lastRole ?? 'standalone') === 'standalone';
  if (isAlone && listed[0]?.row.sharedAt === null) return 1;
  return listed.length === 1
    ? Math.max(3, found.quorum.voters ?? 0)
    : (found.quorum.voters ?? 2 * listed.length);
}

/** Without this many voters, no write commits. */
export const blockingCount = (found: Availability): number => Math.ceil(voterCount(found) / 2);

/** Whether clients can only be on the members of the connection string. */
export const listsAllMembers = (found: Availability): boolean =>
  listedVoters(found).length >= voterCount(found) && found.quorum.unlisted.length === 0;

/** Whether a member is known not to serve. A timeout does not count, because the console's own network may be failing. */
export const isAbsent = (one: JudgedMember): boolean =>
  one.presence !== 'serving' && (one.presence === 'down' || isLooking(one) || isRefused(one));

/**
 * Whether a stall of the members that the console reads proves a stall of all writes. A single follower
 * is not enough. Behind a shared address, the console's own request may be stuck on just one member, so
 * the members' queues must show it.
 */
export function seesAllWrites({ members }: Availability): boolean {
  const serving = members.filter((one) => servingRole(one) !== null && one.row.reading!.zxid !== null);
  if (serving.some((one) => isSpread(one) && one.row.reading!.shared!.stalledSince !== null)) return true;
  const witnesses = serving.filter(({ row }) => row.sharedAt === null);
  return witnesses.length > 1 || witnesses.some((one) => servingRole(one) !== 'follower');
}

export function serviceStateOf(found: Availability): ServiceState {
  const { quorum, progress, members } = found;
  if (members.some(({ row }) => row.reading === null)) return null;
  if (progress?.isStalled === true) return seesAllWrites(found) ? 'stall' : null;
  if (quorum.writes === 'no') return quorum.mode === 'standalone' ? 'noAnswer' : 'noLeader';
  if (quorum.writes === 'yes' || members.some((one) => servingRole(one) !== null)) return 'up';
  // A reading of a load balancer has sent many requests, and none of them reached a member with a leader.
  if (members.some((one) => isSpread(one) && isLooking(one))) return 'noLeader';
  // Refused connections may be due to a firewall, so at least one member must report that it has no leader.
  const out = listedVoters(found).filter(isAbsent);
  return out.length >= blockingCount(found) && out.some(isLooking) ? 'noLeader' : 'silent';
}

/** Evidence is current for this long, or until the next reading if that is later. */
const currentMs = 20_000;

const recentReadings = ({ readings, contact }: JudgedMember) =>
  readings.filter(({ at }, index) => contact.at - at <= currentMs || index >= readings.length - 2);

function hasCommitted(one: JudgedMember): boolean {
  const [before, last] = one.readings.slice(-2);
  if (last === undefined || (before!.role !== last.role && one.row.sharedAt === null)) return false;
  return (before!.zxid ?? last.zxid) !== last.zxid;
}

/** Whether the zxid has advanced since the reading before. */
export const hasWritten = ({ members }: Availability): boolean =>
  members.some((one) => servingRole(one) !== null && hasCommitted(one));

/** A queue that was empty or has halved is being served. */
function drains(one: JudgedMember): boolean {
  const counts = recentReadings(one).flatMap(({ outstanding }) => outstanding ?? []);
  return counts.some((count, index) => count === 0 || count * 2 <= (counts[index - 1] ?? 0));
}

/** Whether the console sees the request queue of every member. If not, requests may be waiting unnoticed. */
const seesAllQueues = (found: Availability): boolean =>
  listsAllMembers(found) || found.members.some(isSpread);

/** Returns the evidence that requests complete, or why there is none. The verdict and the timeline share it. */
export function progressEvidence(found: Availability): CriterionReason {
  const { members, progress } = found;
  const serving = members.filter((one) => servingRole(one) !== null && !one.isRemoved);
  const suspected = [...(progress?.stalls.values() ?? [])];
  if (suspected.some(({ of }) => of === 'requests')) return 'requestsWait';
  if (serving.some(hasCommitted)) return 'writesCommit';
  const readFrom = Math.min(...serving.map((one) => recentReadings(one)[0]?.at ?? Infinity));
  if ((progress?.syncedAt ?? 0) >= readFrom) return 'probeCompletes';
  const counted = serving.filter(({ row }) => row.reading!.outstanding !== null);
  if (counted.length === 0) return 'queueUnread';
  if (!counted.every(drains)) return 'requestsWait';
  return seesAllQueues(found) || (progress?.answeredAt ?? 0) >= readFrom
    ? 'nothingWaits'
    : 'otherQueuesUnread';
}

/** Whether the zxid advances, or a serving quorum completes requests. Empty queues prove that only if a session is pinging. */
export function isWorking(found: Availability, hasOwnSession: boolean): boolean {
  if (hasWritten(found)) return true;
  const hasSessions = hasOwnSession || found.members.some(({ row }) => row.reading?.connections);
  const evidence = progressEvidence(found);
  const completes = evidence === 'probeCompletes' || (evidence === 'nothingWaits' && seesAllQueues(found));
  return found.quorum.writes === 'yes' && hasSessions && completes;
}

/**
 * Returns the part of a member's stall in which too few voters were left to commit a write. The console's own requests
 * also wait while its network is down, so the metrics of one of these voters must confirm that requests waited.
 */
export function sharedStall(
  stall: Episode,
  all: readonly Episode[],
  found: Availability,
  isStated: (stall: Episode) => boolean,
): Episode | null {
  const voters = listedVoters(found);
  const own = voters.map(({ name }) =>
    all.findLast(
      (one) => one.kind === 'stall' && one.member === name && one.sign !== 'unreached' && overlap(one, stall),
    ),
  );
  const absent = voters.filter((one, index) => own[index] === undefined && isAbsent(one)).length;
  const needed = Math.max(1, blockingCount(found) - absent);
  const stalls = own.filter((one) => one !== undefined);
  if (stalls.length < needed || !stalls.some(isStated)) return null;
  const from = stalls.map((one) => one.from).sort((left, right) => left - right)[needed - 1]!;
  const to = stalls.map((one) => one.to).sort((left, right) => right - left)[needed - 1]!;
  return lengthOf({ from, to }) < stallMinMs ? null : { kind: 'stall', member: null, from, to };
}
