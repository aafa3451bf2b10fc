import type { OverviewResponse } from '@/lib/api/overview';
import type { RequestProgress } from '../impact/stall-signs';
import type { EnsembleConfig, EnsembleServer } from '../membership/ensemble-config';
import { formerMembersOf } from './former-members';
import {
  wasJustLooking,
  hasNoLeader,
  isKeeper,
  isRefused,
  type MemberSources,
  type Observation,
  type ObservedMember,
  type OtherSources,
  sameRoundMs,
  servingRole,
} from './observations';
import type { Conclusion, MemberConclusion } from './quorum-conclusion';
import { servesWrites, whileServing } from './quorum-serving';
import { behindSharedAddress } from './quorum-shared';
import { noLists, type ServerLists, serverListsOf, withinLists } from './server-lists';
import {
  formQuorum,
  groupsOf,
  mayFormQuorumWithout,
  mayFormQuorumWithDuplicateId,
  type Voters,
  votersOf,
  votesOf,
  votesWithout,
} from './voters';

/**
 * Concludes from observations whether the ensemble can commit, how many voters may fail, and which members take part.
 * Every statement about the quorum, or that a member is down, comes from here. What does not follow is unknown. Pure.
 *
 * The voters in sync have a lower and an upper bound, and a figure is stated only if both agree.
 */

export type QuorumView = OverviewResponse['quorum'];
export type JudgedMember = ObservedMember &
  MemberConclusion & {
    /** The ensemble's configuration does not have it, so its absence is not an outage. */
    readonly isRemoved: boolean;
  };

export interface Availability {
  readonly quorum: QuorumView;
  /** In configured order. */
  readonly members: readonly JudgedMember[];
  /** Whether the voters and their weights are known. */
  readonly hasConfig: boolean;
  /** The names of the different processes that report to be the leader. */
  readonly leaders: readonly string[];
  readonly lists: ServerLists;
  /** The addresses that the connection string should have, if some member `isRemoved`. */
  readonly corrected: readonly string[];
  /** The observations about the ensemble as a whole. */
  readonly evidence: readonly Observation[];
  /** Whether requests complete. `withProgress` adds it. */
  readonly progress?: RequestProgress;
}

const nothingKnown: QuorumView = {
  mode: 'unknown',
  voters: null,
  votersUp: null,
  canLose: null,
  holds: null,
  observers: null,
  observersUp: null,
  grouped: false,
  unlisted: [],
  configVersion: null,
  writes: 'unknown',
};

/** Whether the last leader's count showed that a member had left, and it has closed every connection since. */
function wasCountedOut({ contact, quietSince }: ObservedMember, { listed }: Voters): boolean {
  if (contact.kind !== 'closes') return false;
  const roleAt = ({ readings }: ObservedMember, at: number) =>
    readings.findLast((reading) => reading.at <= at + sameRoundMs)?.role;
  return listed.some((leader) => {
    const { role, at, syncedFollowers } = leader.served ?? {};
    if (role !== 'leader' || syncedFollowers === null || isKeeper(leader) || at! < quietSince!) return false;
    return syncedFollowers! <= votesOf(listed.filter((other) => roleAt(other, at!) === 'follower'));
  });
}

/**
 * A refused connection may come from a firewall or a proxy. It shows that a member is down only if a second source
 * agrees: a member that answers has no leader.
 */
function withoutLeader(voters: Voters): Conclusion {
  const { members, listed, reported, config } = voters;
  const looking = members.filter(hasNoLeader);
  const isDown = (one: ObservedMember) =>
    looking.length > 0 && (isRefused(one) || wasCountedOut(one, voters));
  const running = listed.filter(hasNoLeader);
  const gone = listed.filter((one) => isDown(one) || servingRole(one) === 'standalone');
  const absent = [...running, ...gone];
  // Without the configuration, weights are unknown, so any remaining voter might form a quorum alone.
  const isStopped =
    config === null
      ? reported !== null && votesWithout(voters, absent) === 0
      : !mayFormQuorumWithout(voters, absent) && !mayFormQuorumWithDuplicateId(voters, absent);
  const isLost = isStopped && !mayFormQuorumWithout(voters, gone);
  const isHeld =
    formQuorum(voters, running) &&
    (config !== null || (looking.length === members.length && !voters.isPartial));
  const concludeMember = (one: ObservedMember): MemberConclusion => {
    // A proxy closes the connections of a stopped member. If no quorum is possible, such a member cannot be serving.
    if (isDown(one) || (isStopped && one.contact.kind === 'closes' && !wasJustLooking(one)))
      return { presence: 'down', because: looking.map(({ contact }) => contact) };
    const hasAnswered = hasNoLeader(one) || one.contact.kind === 'serves';
    return { presence: hasAnswered ? 'notServing' : 'unknown', because: [] };
  };
  return {
    writes: isStopped ? 'no' : 'unknown',
    holds: isLost ? false : isHeld ? true : null,
    least: votesOf(running),
    most: votesWithout(voters, gone),
    canLose: isLost ? 0 : null,
    canLoseAtLeast: 0,
    verifiedIds: 0,
    restsOnCount: false,
    memberConclusions: members.map(concludeMember),
    proof: null,
  };
}

/** A single address that is not known to belong to an ensemble. No other member can report on it. */
function alone(one: ObservedMember): Availability {
  const isUp = servingRole(one) === 'standalone' || one.session !== null;
  const isStandalone = one.row.lastRole === 'standalone';
  const writes = isUp ? 'yes' : isStandalone && hasNoLeader(one) ? 'no' : 'unknown';
  const holds = writes === 'unknown' ? null : isUp;
  const figures = { mode: 'standalone', voters: 1, votersUp: Number(isUp), canLose: 0, holds } as const;
  const presence = isUp ? 'serving' : isRefused(one) ? 'down' : hasNoLeader(one) ? 'notServing' : 'unknown';
  return {
    quorum: { ...nothingKnown, ...(isStandalone && figures), writes },
    members: [{ ...one, presence, because: one.session === null ? [] : [one.session], isRemoved: false }],
    hasConfig: false,
    leaders: [],
    lists: noLists,
    corrected: [],
    evidence: [],
  };
}

/** Returns a label such as `server.4 zk4:2181`. */
function serverName({ id, client, quorumHosts }: EnsembleServer): string {
  const where = client === null ? (quorumHosts[0] ?? '') : `${client.host}:${client.port}`;
  return `server.${id} ${where}`.trim();
}

function viewOf(
  voters: Voters,
  found: Conclusion,
  members: readonly JudgedMember[],
  lists: ServerLists,
): QuorumView {
  const { config, reported, count, isPartial } = voters;
  const { writes, holds, least, most, canLose, canLoseAtLeast } = found;
  const removed = members.filter(({ isRemoved }) => isRemoved);
  const ids = members.filter(({ isRemoved }) => !isRemoved).map(({ id }) => id);
  // A member without an id may be any of the servers.
  const unlisted = ids.includes(null) ? [] : (config?.servers.filter(({ id }) => !ids.includes(id)) ?? []);
  const observersUnlisted = unlisted.filter(({ role }) => role === 'observer').length;
  const observers = members.filter(
    ({ name, isRemoved }) => !isRemoved && voters.observers.some((one) => one.name === name),
  );
  const assumes = [
    ...(reported === null && !isPartial && writes === 'yes' ? (['allListed'] as const) : []),
    ...(config === null && writes === 'yes' && !members.some(isKeeper) ? (['equalVotes'] as const) : []),
    ...(canLoseAtLeast > 0 && found.verifiedIds < least ? (['distinctIds'] as const) : []),
    ...(canLoseAtLeast > 0 && found.restsOnCount ? (['dataLoaded'] as const) : []),
    ...(canLoseAtLeast > 0 && lists.state === 'unread' ? (['sameLists'] as const) : []),
  ];
  return {
    mode: 'ensemble',
    voters: isPartial ? null : count,
    votersUp: least,
    canLose,
    holds,
    observers: observers.length + observersUnlisted,
    observersUp: observers.filter(({ presence }) => presence === 'serving').length,
    ...(observersUnlisted > 0 && { observersUnlisted }),
    grouped: groupsOf(voters) !== null,
    unlisted: unlisted.map(serverName),
    configVersion: config?.version ?? null,
    writes,
    ...(most > least && { votersUnknown: most - least }),
    ...(canLose === null && canLoseAtLeast > 0 && { canLoseAtLeast }),
    ...(assumes.length > 0 && { assumes }),
    ...(lists.needed !== null && { needed: [...lists.needed] }),
    ...(removed.length > 0 && { removed: removed.map(({ name }) => name) }),
  };
}

export function availabilityOf(
  sources: readonly MemberSources[],
  config: EnsembleConfig | null,
  other: OtherSources = {},
): Availability {
  const voters = votersOf(sources, config, other);
  const [first] = voters.members;
  const isEnsemble = voters.reported !== null || voters.members.some(({ served }) => served !== null);
  if (sources.length === 1 && (!isEnsemble || servingRole(first!) === 'standalone')) return alone(first!);
  const isServing = voters.members.some(servesWrites);
  const conclude = voters.isShared ? behindSharedAddress : whileServing;
  const byLeader = isServing ? conclude(voters) : withoutLeader(voters);
  const lists = isServing ? serverListsOf(voters, byLeader) : noLists;
  const found = withinLists(byLeader, lists, voters);
  const former = formerMembersOf(voters);
  const members = voters.members.map((one, index) => ({
    ...one,
    ...found.memberConclusions[index]!,
    isRemoved: former.names.includes(one.name),
  }));
  const isKnown = isEnsemble || isServing || members.some(hasNoLeader);
  return {
    quorum: isKnown ? viewOf(voters, found, members, lists) : nothingKnown,
    members,
    hasConfig: voters.config !== null,
    leaders: voters.leaders.map(({ name }) => name),
    lists,
    corrected: former.corrected,
    evidence: [voters.synced, voters.reported, found.proof].filter((one) => one !== null),
  };
}

export const quorumView = (sources: readonly MemberSources[], config: EnsembleConfig | null): QuorumView =>
  availabilityOf(sources, config).quorum;
