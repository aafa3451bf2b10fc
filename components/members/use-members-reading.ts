import { useMembers, useReadMembers } from '@/lib/queries/members';
import { useReadOnOpen } from '@/lib/queries/read-on-open';

/** Reads the members' settings, digests and counters when a page opens, if the user has the permission. */
export function useMembersReading(cluster: string, isAllowed: boolean) {
  const query = useMembers(cluster, isAllowed);
  const read = useReadMembers(cluster);
  // The response is a few lines per member, regardless of the size of the tree.
  useReadOnOpen(read, cluster, query.isPending ? undefined : 0);
  return {
    reading: query.data?.reading ?? null,
    error: read.error ?? query.error,
    isReading: read.isPending,
    refresh: () => {
      if (isAllowed) read.mutate();
    },
  };
}
