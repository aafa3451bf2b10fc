import {
  type EnsembleConfig,
  isDynamic,
  isNewer,
  isQuorum,
  participantIds,
  votingRules,
} from '../membership/ensemble-config';
import {
  areCoherent,
  distinctProcesses,
  hasNoLeader,
  isKeeper,
  type MemberSources,
  type Observation,
  observed,
  type ObservedMember,
  observeMember,
  type OtherSources,
  servesInEnsemble,
  servingRole,
  sourceOf,
  votingFollowers,
} from './observations';

/** Concludes who the voters are, and how many. Pure. */

export interface Voters {
  readonly members: readonly ObservedMember[];
  /** Null if it is unreadable, or if the leader reports another number of voters. */
  readonly config: EnsembleConfig | null;
  /** Each address leads to several members. */
  readonly isShared: boolean;
  /** The members that report to be the leader, newest epoch first. */
  readonly leaders: readonly ObservedMember[];
  /** The leader's count of its followers. */
  readonly synced: Observation<'syncedFollowers'> | null;
  /** Null if no source reports the number. */
  readonly reported: Observation<'voters'> | null;
  /** Without `reported`, the connection string is assumed to list the voters. */
  readonly count: number;
  /** That assumption is false or unlikely, so `count` is only a lower bound. */
  readonly isPartial: boolean;
  /** The listed members that are known to be voters. */
  readonly listed: readonly ObservedMember[];
  readonly observers: readonly ObservedMember[];
}

/** Members with the same id have one vote. A member whose id is unknown is assumed to have its own. */
export const votesOf = (members: readonly ObservedMember[]): number =>
  new Set(members.map(({ id, name }) => id ?? name)).size;

export const majorityOf = ({ count }: Voters): number => Math.floor(count / 2) + 1;

export const groupsOf = ({ config }: Voters): EnsembleConfig | null =>
  config !== null && config.groups.size > 0 ? config : null;

const idsOf = (members: readonly ObservedMember[]): Set<string> =>
  new Set(members.flatMap(({ id }) => id ?? []));

export function formQuorum(voters: Voters, members: readonly ObservedMember[]): boolean {
  const groups = groupsOf(voters);
  return groups === null ? votesOf(members) >= majorityOf(voters) : isQuorum(groups, idsOf(members));
}

/** Returns the voter ids that remain without these members. An id remains if another listed member has it too. */
export function idsWithout(
  config: EnsembleConfig,
  voters: Voters,
  members: readonly ObservedMember[],
): string[] {
  const gone = idsOf(members);
  const others = idsOf(voters.listed.filter((one) => !members.includes(one)));
  return participantIds(config).filter((id) => !gone.has(id) || others.has(id));
}

/** Returns the number of votes that remain without these listed voters. */
export const votesWithout = (voters: Voters, members: readonly ObservedMember[]): number =>
  voters.count - votesOf(voters.listed) + votesOf(voters.listed.filter((one) => !members.includes(one)));

export function mayFormQuorumWithout(voters: Voters, members: readonly ObservedMember[]): boolean {
  const groups = groupsOf(voters);
  if (groups === null) return votesWithout(voters, members) >= majorityOf(voters);
  return isQuorum(groups, new Set(idsWithout(groups, voters, members)));
}

/** Whether the other voters would have a quorum if one of them ran with the id, and so the weight, of an absent member. */
export function mayFormQuorumWithDuplicateId(voters: Voters, members: readonly ObservedMember[]): boolean {
  const groups = groupsOf(voters);
  if (groups === null) return false;
  const others = idsWithout(groups, voters, members);
  return [...idsOf(members)].some((taken) =>
    others.some((own) => isQuorum(groups, new Set(others.map((id) => (id === own ? taken : id))))),
  );
}

/** Leaves out load balancers, which add no vote. They are kept if no other address serves, as evidence that a member does. */
export function directMembers(members: readonly ObservedMember[]): readonly ObservedMember[] {
  const direct = members.filter(({ row }) => row.sharedAt === null);
  return direct.some((one) => servingRole(one) !== null) ? direct : members;
}

function partOf(one: ObservedMember, config: EnsembleConfig | null): 'voter' | 'observer' | 'unknown' {
  const { id, served, row } = one;
  const role = served?.role ?? row.lastRole;
  const line = config?.servers.find((server) => server.id === id);
  if (role === 'observer' || line?.role === 'observer') return 'observer';
  // A follower that the configuration does not list has no vote.
  if (config !== null && id !== null) return line === undefined ? 'unknown' : 'voter';
  if (role === 'leader' || role === 'follower') return 'voter';
  const isMember = one.session !== null || hasNoLeader(one);
  return isMember && config?.servers.every((server) => server.role === 'participant') ? 'voter' : 'unknown';
}

function reportedCount(members: readonly ObservedMember[]): Observation<'voters'> | null {
  const [newest] = members
    .flatMap(({ name, served }) => (served === null || served.quorumSize === null ? [] : [{ name, served }]))
    .sort((left, right) => right.served.at - left.served.at);
  if (newest === undefined) return null;
  const { name, served } = newest;
  return observed('voters', name, sourceOf(served), served.at, { count: served.quorumSize! });
}

/** ClickHouse Keeper counts a follower as synced as long as its log is not far behind, even if it is gone. */
function syncedOf(leader: ObservedMember | undefined): Observation<'syncedFollowers'> | null {
  const reading = leader?.row.reading;
  if (!reading || reading.syncedFollowers === null || isKeeper(leader)) return null;
  return observed('syncedFollowers', leader.name, sourceOf(reading), reading.at, {
    count: votingFollowers(reading)!,
  });
}

/** Returns the newest count of a leader behind these addresses. */
function sharedSynced(members: readonly ObservedMember[]): Observation<'syncedFollowers'> | null {
  const counts = members.flatMap(({ name, row }) => {
    const count = row.reading?.shared?.count;
    return count ? [observed('syncedFollowers', name, 'mntr', count.at, { count: count.followers })] : [];
  });
  return counts.sort((left, right) => right.at - left.at)[0] ?? null;
}

/** The leader's view decides, because a member's own zoo.cfg may differ from it. */
function configOf(sources: readonly MemberSources[], znode: EnsembleConfig | null): EnsembleConfig | null {
  const leader = sources.find(({ row }) => row.reading?.role === 'leader');
  const size = leader?.row.reading?.quorumSize ?? null;
  const serving = sources.filter(({ row }) => row.reading !== null && servesInEnsemble(row.reading));
  // AdminServer's list has no addresses and no observers.
  const lists = [leader, ...serving, ...sources].flatMap((one) =>
    one?.list?.config && one.list.isCertain && one.list.source !== 'adminServer' ? [one.list.config] : [],
  );
  // Without reconfig, the znode has only the list of the member that was asked, or an earlier one.
  const [own] = lists;
  const isZnodeOff =
    own !== undefined && znode !== null && !isDynamic(own) && votingRules(znode) !== votingRules(own);
  const reports = [leader, ...sources].map((one) => one?.report?.membership);
  return [isZnodeOff ? null : znode, ...lists, ...reports]
    .flatMap((one) => (one && (size === null || participantIds(one).length === size) ? [one] : []))
    .reduce<EnsembleConfig | null>((best, one) => (best === null || isNewer(one, best) ? one : best), null);
}

/** Without a reported number of voters: whether the connection string may well omit some. */
function omitsVoters({ members, leaders, synced, listed }: Omit<Voters, 'isPartial'>): boolean {
  if (synced !== null) {
    // Followers that the leader has counted in this term are still voters after they have failed.
    const { readings } = leaders[0]!;
    const term = readings.slice(readings.findLastIndex(({ role }) => role !== 'leader') + 1);
    return Math.max(synced.values.count, ...term.map((one) => votingFollowers(one) ?? 0)) >= votesOf(listed);
  }
  if (members.every(({ served }) => served === null)) return false;
  const isLeaderMissing = leaders.length === 0 && listed.every((one) => servingRole(one) !== null);
  // An ensemble of one or two is far rarer than a port-forward to a part of a larger one.
  return listed.length < 3 || (isLeaderMissing && areCoherent(listed));
}

/** An overloaded console drops probes. Readings that are further apart than this may show different states. */
const comparableMs = 4_000;

const epochOfMember = ({ row }: ObservedMember): bigint => BigInt(row.reading?.zxid ?? 0) >> 32n;

export function votersOf(
  sources: readonly MemberSources[],
  znode: EnsembleConfig | null,
  other: OtherSources,
): Voters {
  const config = configOf(sources, znode);
  const newest = Math.max(0, ...sources.map(({ row }) => row.reading?.at ?? 0));
  const staleBefore = other.staleBefore && Math.max(other.staleBefore, newest - comparableMs);
  const members = sources.map((one) => observeMember(one, config, { ...other, staleBefore }));
  const direct = directMembers(members);
  const isShared = members.every(({ row }) => row.sharedAt !== null);
  const leaders = isShared ? [] : distinctProcesses(direct.filter((one) => servingRole(one) === 'leader'));
  leaders.sort((left, right) => (epochOfMember(left) < epochOfMember(right) ? 1 : -1));
  const synced = isShared ? sharedSynced(members) : syncedOf(leaders[0]);
  const readAt = Math.max(0, ...members.map(({ contact }) => contact.at));
  const reported =
    config === null
      ? (reportedCount(leaders.slice(0, 1)) ?? reportedCount(members))
      : observed('voters', null, config === znode ? 'config' : 'conf', readAt, {
          count: participantIds(config).length,
        });
  const parts = direct.map((one) => (isShared ? 'voter' : partOf(one, config)));
  const listed = direct.filter(
    (one, index) =>
      parts[index] === 'voter' ||
      (parts[index] === 'unknown' && reported === null && servingRole(one) !== 'standalone'),
  );
  const count = reported?.values.count ?? Math.max(votesOf(listed), (synced?.values.count ?? 0) + 1);
  const observers = direct.filter((_, index) => parts[index] === 'observer');
  const voters = { members, config, isShared, leaders, synced, reported, count, listed, observers };
  return { ...voters, isPartial: reported === null && (isShared || omitsVoters(voters)) };
}
