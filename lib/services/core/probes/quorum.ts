import type { OverviewResponse } from '@/lib/api/overview';
import type { Member } from '@/lib/base/connection-string';
import {
  type EnsembleConfig,
  type EnsembleServer,
  isQuorum,
  tolerableFailures,
  serverOfMember,
} from './ensemble-config';
import type { MemberRow } from './member-row';
import { hasLeader, isJustLost, unreachableParticipants } from './witness';

/**
 * Computes the quorum's health. Voters and weights come from `/zookeeper/config`. If that is unreadable, the voter
 * count comes from mntr's quorum_size, or else from the configured members that are not observers. Voters missing from
 * the connection string are counted through the leader's synced_followers.
 */
export type QuorumView = OverviewResponse['quorum'];

export interface QuorumMember {
  readonly member: Member;
  readonly row: MemberRow;
  /** It is running, but did not serve while others did (not-serving.ts). */
  readonly servesNothing?: boolean;
  /** The console cannot reach it, but the other members show that it participates (witness.ts). */
  readonly isWitnessed?: boolean;
}

const nothingKnown: Omit<QuorumView, 'mode'> = {
  voters: null,
  votersUp: null,
  canLose: null,
  holds: null,
  observers: null,
  observersUp: null,
  grouped: false,
  unlisted: [],
  configVersion: null,
};

export function quorumView(all: readonly QuorumMember[], config: EnsembleConfig | null): QuorumView {
  const witnessed = new Set(unreachableParticipants(all.map(({ row }) => row)));
  const members = all.map((one) => ({ ...one, isWitnessed: witnessed.has(one.row.name) }));
  const readings = members.map(({ row }) => row.reading).filter((reading) => reading !== null);
  const up = readings.filter((reading) => reading.up);
  if (up.some(({ role }) => role === 'standalone') && members.length === 1) {
    return { ...nothingKnown, mode: 'standalone', voters: 1, votersUp: 1, canLose: 0, holds: true };
  }
  if (config !== null) return fromConfig(members, config);
  const inQuorum = up.some(({ role }) => role === 'leader' || role === 'follower');
  const counted = up.map(({ quorumSize }) => quorumSize).filter((size) => size !== null);
  const electing = members.length > 1 && up.some(({ role }) => role === 'looking');
  if (!inQuorum && counted.length === 0 && !electing) return { ...nothingKnown, mode: 'unknown' };
  return fromReadings(members, counted.length > 0 ? Math.max(...counted) : null);
}

function roleOf({ row }: QuorumMember): string | null {
  const role = row.reading?.role ?? null;
  return role === 'leader' || role === 'follower' || role === 'observer' ? role : row.lastRole;
}

/**
 * Whether a member takes part in the quorum or in an election. One that looks for a leader although there is one
 * (because its disk is full, for example) does not count.
 */
function votes({ row, servesNothing, isWitnessed }: QuorumMember, leaderUp: boolean): boolean {
  const { reading } = row;
  if (isWitnessed === true) return true;
  if (reading === null || !reading.up || servesNothing === true) return false;
  return (
    reading.role === 'leader' || reading.role === 'follower' || (reading.role === 'looking' && !leaderUp)
  );
}

const isLeaderUp = (members: readonly QuorumMember[]): boolean => hasLeader(members.map(({ row }) => row));

function isUp({ row }: QuorumMember): boolean {
  return row.reading?.up === true;
}

/** A voter that failed so recently that the leader may still count it. */
const isLost = (member: QuorumMember): boolean => roleOf(member) !== 'observer' && isJustLost(member.row);

/** Returns the number of voters in sync with the leader, including the leader, or null if it is not reported. */
function countedByLeader(members: readonly QuorumMember[]): number | null {
  const leader = members.find(({ row }) => row.reading?.up === true && row.reading.role === 'leader');
  const followers = leader?.row.reading?.syncedFollowers ?? null;
  return followers === null ? null : followers + 1;
}

function fromReadings(members: readonly QuorumMember[], counted: number | null): QuorumView {
  const observers = members.filter((member) => roleOf(member) === 'observer');
  const voters = counted ?? members.length - observers.length;
  const leaderUp = isLeaderUp(members);
  const seen = members.filter((member) => votes(member, leaderUp) && roleOf(member) !== 'observer').length;
  const lost = members.length - observers.length <= voters ? members.filter(isLost).length : 0;
  const votersUp = Math.min(voters - lost, Math.max(seen, countedByLeader(members) ?? 0));
  const needed = Math.floor(voters / 2) + 1;
  // Voters that are not configured here may also be up. Only the leader's count can show that.
  const allSeen = members.length - observers.length >= voters || countedByLeader(members) !== null;
  return {
    ...nothingKnown,
    mode: 'ensemble',
    voters,
    votersUp,
    canLose: allSeen ? Math.max(0, votersUp - needed) : null,
    holds: votersUp >= needed ? true : allSeen ? false : null,
    observers: observers.length,
    observersUp: observers.filter(isUp).length,
  };
}

function fromConfig(members: readonly QuorumMember[], config: EnsembleConfig): QuorumView {
  const memberOf = new Map<string, QuorumMember>();
  for (const member of members) {
    const server = serverOfMember(config, member.member);
    if (server !== null) memberOf.set(server.id, member);
  }
  const upIds = (servers: readonly EnsembleServer[], test: (member: QuorumMember) => boolean) =>
    servers.filter(({ id }) => memberOf.has(id) && test(memberOf.get(id)!)).map(({ id }) => id);
  const voters = config.servers.filter(({ role }) => role === 'participant');
  const observers = config.servers.filter(({ role }) => role === 'observer');
  const unlisted = config.servers.filter(({ id }) => !memberOf.has(id));
  const leaderUp = isLeaderUp(members);
  const up = upIds(voters, (member) => votes(member, leaderUp));
  // Some members match no server line, so fall back to counting, which needs no names.
  if (memberOf.size < members.length)
    return { ...fromReadings(members, voters.length), configVersion: config.version };
  const hidden = unlisted.filter(({ role }) => role === 'participant').length;
  const grouped = config.groups.size > 0;
  const lost = upIds(voters, isLost).length;
  const votersUp = Math.max(up.length, Math.min(voters.length - lost, countedByLeader(members) ?? 0));
  // It matters which of the unlisted voters are up only if votes have different weights.
  const guess = votersUp === up.length ? up : grouped ? null : voters.slice(0, votersUp).map(({ id }) => id);
  const known = hidden === 0 || (!grouped && countedByLeader(members) !== null);
  return {
    mode: 'ensemble',
    voters: voters.length,
    votersUp,
    canLose: known && guess !== null ? tolerableFailures(config, guess) : null,
    holds: guess !== null && known ? isQuorum(config, new Set(guess)) : null,
    observers: observers.length,
    observersUp: upIds(observers, isUp).length,
    ...(unlisted.length > hidden && { observersUnlisted: unlisted.length - hidden }),
    grouped,
    unlisted: unlisted.map(serverName),
    configVersion: config.version,
  };
}

/** Returns a label such as `server.4 zk4:2181`. */
function serverName({ id, client, quorumHosts }: EnsembleServer): string {
  const where = client === null ? (quorumHosts[0] ?? '') : `${client.host}:${client.port}`;
  return `server.${id} ${where}`.trim();
}
