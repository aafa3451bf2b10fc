import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReconfigDone, ReconfigRequest, ReconfigResponse } from '@/lib/api/reconfig';
import { request } from './fetcher';
import { apiPaths } from './paths';
import type { WithReason } from './znodes';

export function useReconfig(cluster: string) {
  return useQuery({
    queryKey: ['reconfig', cluster],
    queryFn: ({ signal }) => request<ReconfigResponse>(apiPaths.of(cluster, 'reconfig'), { signal }),
    staleTime: 0,
    gcTime: 0,
    // The user's edits are based on the configuration as it was when the form opened.
    refetchOnWindowFocus: false,
  });
}

export function useChangeMembers(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: ReconfigRequest & WithReason) =>
      request<ReconfigDone>(apiPaths.of(cluster, 'reconfig'), { method: 'POST', body, reason }),
    // The reconfig query needs no invalidation, because the form reads it again each time it opens.
    onSettled: () =>
      Promise.all(
        ['changes', 'restart'].map((key) => client.invalidateQueries({ queryKey: [key, cluster] })),
      ),
  });
}
