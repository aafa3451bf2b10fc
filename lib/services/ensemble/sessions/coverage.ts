import type { Coverage } from '@/lib/api/reading';
import { servingRole } from '@/lib/services/core/probes/quorum/observations';
import type { Availability } from '@/lib/services/core/probes/quorum/quorum';

/**
 * Decides whether lists of connections or watches come from every member of the ensemble. Each member knows only its
 * own clients, so only then does a missing entry mean that there is none. Pure.
 */

/** The reply at one address of the connection string. */
export interface MemberList {
  readonly state: 'whole' | 'truncated' | 'failed';
  /** Entries that only one member can have. Two lists that share one come from the same member. */
  readonly entries: readonly (string | bigint)[];
}

function overlap(lists: readonly MemberList[]): boolean {
  const listOf = new Map<string | bigint, MemberList>();
  for (const list of lists) {
    for (const entry of list.entries) {
      if ((listOf.get(entry) ?? list) !== list) return true;
      listOf.set(entry, list);
    }
  }
  return false;
}

/** `ownLearners` is 1 while the console's recorder follows the leader, which counts it although it has no clients. */
export function coverageOf(
  lists: readonly MemberList[],
  { members, quorum, hasConfig }: Availability,
  ownLearners: number,
): Coverage {
  if (lists.every(({ state }) => state === 'failed')) return 'none';
  if (quorum.unlisted.length > 0 || (quorum.voters ?? quorum.votersUp ?? 0) > members.length)
    return 'unlisted';
  if (lists.some(({ state }) => state !== 'whole')) return 'failed';
  if (members.every((one) => servingRole(one) === 'standalone')) return 'complete';
  // Behind a load balancer, the member that reported an id need not be the one that sent the list.
  if (members.some(({ id, row }) => id === null || row.sharedAt !== null)) return 'unverified';
  const ids = new Set(members.map(({ id }) => id));
  if (overlap([...new Map(members.map(({ id }, index) => [id, lists[index]!])).values()]))
    return 'unverified';
  // ZooKeeper 3.4 does not report its servers, and a leader also accepts observers that its configuration lacks.
  const learners = members.find((one) => servingRole(one) === 'leader')?.row.reading?.learners ?? null;
  if (learners === null) return hasConfig ? 'complete' : 'unverified';
  return learners - ownLearners < ids.size ? 'complete' : 'unverified';
}
