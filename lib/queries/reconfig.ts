import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReconfigRequest } from '@/lib/api/reconfig';
import { api, apiQuery, invalidate } from './api';
import type { WithReason } from './znodes';

export function useReconfig(cluster: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/reconfig', { cluster }),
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
      api('POST clusters/[cluster]/reconfig', { cluster, body, reason }),
    // The reconfig query needs no invalidation, because the form reads it again each time it opens.
    onSettled: () =>
      invalidate(client, ['GET clusters/[cluster]/changes', 'GET clusters/[cluster]/ensemble/restart'], {
        cluster,
      }),
  });
}
