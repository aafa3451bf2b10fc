import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { isApiError } from '@/lib/api/errors';
import type { SetQuotaRequest } from '@/lib/api/quotas';
import { api, apiQuery, invalidate } from './api';
import type { WithReason } from './znodes';

export function useQuota(cluster: string, path: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/quota', { cluster, query: { path } }),
    staleTime: 0,
    gcTime: 0,
    // The limits must not change just before the user saves or deletes them.
    refetchOnWindowFocus: false,
  });
}

export function useSetQuota(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: SetQuotaRequest & WithReason) =>
      api('PUT clusters/[cluster]/quota', { cluster, body, reason }),
    // The form merges its draft with the new state.
    onError: (error, { path }) =>
      isApiError(error, 'VERSION_CONFLICT') &&
      invalidate(client, ['GET clusters/[cluster]/quota'], { cluster, query: { path } }),
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/changes'], { cluster }),
  });
}
