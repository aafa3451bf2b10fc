import type { OverviewResponse } from '@/lib/api/overview';
import { useMembers, useReadMembers } from '@/lib/queries/members';
import { useReadOnOpen } from '@/lib/queries/read-on-open';

/** Reads the members' settings, digests and counters when a page opens or a role changes, if the user has the permission. */
export function useMembersReading(
  cluster: string,
  isAllowed: boolean,
  overview: OverviewResponse | undefined,
) {
  const query = useMembers(cluster, isAllowed);
  const read = useReadMembers(cluster);
  const roles = overview?.members.map(({ role }) => role).join();
  // The response is a few lines per member, regardless of the size of the tree.
  useReadOnOpen(read, `${cluster} ${roles}`, query.isPending || roles === undefined ? undefined : 0);
  return {
    reading: query.data?.reading ?? null,
    error: read.error ?? query.error,
    isReading: read.isPending,
    refresh: () => {
      if (isAllowed) read.mutate();
    },
  };
}
