import { resilienceOf } from './election';
import {
  type EnsembleConfig,
  isDynamic,
  isNewer,
  participantIds,
  votingRules,
} from '../membership/ensemble-config';
import { isKeeper, type ObservedMember, servingRole } from './observations';
import type { Conclusion } from './quorum-conclusion';
import { directMembers, type Voters } from './voters';

/** Compares the members' own server lists, and limits the number of voters that may fail to what they allow. Pure. */

export interface ServerLists {
  /**
   * - `same`: all voters are known to have the same voters, groups and weights.
   * - `unread`: the list of some voter cannot be read, and no difference is known.
   * - `pending`: a list is still being read.
   */
  readonly state: 'same' | 'different' | 'unread' | 'pending';
  /** The members whose failure may stop writes. Null if no list is known to differ, so that the usual quorum rule applies. */
  readonly needed: readonly string[] | null;
  /** The consequences of different lists. They are uncertain if unread members may vote, or if a list may be outdated. */
  readonly risk: {
    readonly needed: readonly string[];
    readonly split: readonly (readonly string[])[] | null;
    readonly canLose: number;
    readonly isCertain: boolean;
  } | null;
}

export const noLists: ServerLists = { state: 'unread', needed: null, risk: null };

const namesOf = (members: readonly { readonly name: string }[]): string[] => members.map(({ name }) => name);

/** With reconfig, members adopt the newest list, so an older one has merely not been read again. */
function listOf({ list }: ObservedMember, { config }: Voters): EnsembleConfig | null {
  const own = list?.config ?? null;
  return own !== null && config !== null && isDynamic(own) && isNewer(config, own) ? config : own;
}

/** `quorum_size` is the number of voters in a member's own list, so it shows some differences without the lists. */
function differ(peers: readonly ObservedMember[], voters: Voters): boolean {
  const lists = peers.map((one) => listOf(one, voters));
  if (new Set(lists.flatMap((list) => (list === null ? [] : [votingRules(list)]))).size > 1) return true;
  if (voters.config !== null && isDynamic(voters.config)) return false;
  const sizes = lists.flatMap((list, index) =>
    list === null ? (peers[index]!.row.reading?.quorumSize ?? []) : participantIds(list).length,
  );
  return new Set(sizes).size > 1;
}

function riskOf(serving: readonly ObservedMember[], voters: Voters, found: Conclusion): ServerLists['risk'] {
  const peers = serving.flatMap((one) => {
    const list = listOf(one, voters);
    const isFirst = serving.find(({ id }) => id === one.id) === one;
    if (list === null || one.id === null || !isFirst) return [];
    return [{ name: one.name, id: one.id, list, isLeader: one === voters.leaders[0] }];
  });
  const resilience = resilienceOf(peers);
  if (resilience === null) return null;
  const knownIds = new Set([
    ...peers.map(({ id }) => id),
    ...voters.members
      .filter((_, index) => ['down', 'notServing'].includes(found.memberConclusions[index]!.presence))
      .map(({ id }) => id),
  ]);
  const nonVoting = voters.leaders[0]?.row.reading?.nonVotingFollowers ?? 0;
  const followers = voters.synced && voters.synced.values.count + nonVoting;
  const isComplete =
    followers === peers.length - 1 ||
    peers.every(({ list }) => participantIds(list).every((id) => knownIds.has(id)));
  return {
    needed: namesOf(resilience.needed),
    split: resilience.split?.map(namesOf) ?? null,
    canLose: resilience.canLose,
    isCertain: isComplete && peers.length === serving.length && serving.every(({ list }) => list!.isCertain),
  };
}

export function serverListsOf(voters: Voters, found: Conclusion): ServerLists {
  const { members, config } = voters;
  const serving = directMembers(members).filter(
    (one) =>
      found.memberConclusions[members.indexOf(one)]!.presence === 'serving' &&
      (servingRole(one) ?? one.served?.role) !== 'observer',
  );
  if (serving.some(({ list }) => list?.isPending))
    return { state: 'pending', needed: namesOf(serving), risk: null };
  if (differ(serving, voters)) {
    const risk = riskOf(serving, voters, found);
    return { state: 'different', needed: risk?.needed ?? namesOf(serving), risk };
  }
  // Reconfig and Keeper's Raft replicate the list.
  const isShared = (config !== null && isDynamic(config)) || members.some(isKeeper);
  const readIds = new Set(serving.filter(({ list }) => list?.config).map(({ id }) => id));
  const areRead = serving.every(({ list }) => list?.config) && readIds.size >= found.least;
  return { state: isShared || areRead ? 'same' : 'unread', needed: null, risk: null };
}

/** Replaces the fault tolerance, which assumes the leader's list, if the members' lists differ or are still being read. */
export function withinLists(found: Conclusion, { needed, risk }: ServerLists, voters: Voters): Conclusion {
  if (needed === null || found.writes !== 'yes') return found;
  const canLose = risk?.isCertain === true && voters.leaders.length === 1 ? risk.canLose : null;
  return { ...found, canLose, canLoseAtLeast: canLose ?? 0 };
}
