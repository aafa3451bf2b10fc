import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { isApiError } from '@/lib/api/errors';
import type { QuotaResponse, SetQuotaRequest, SetQuotaResponse } from '@/lib/api/quotas';
import { request } from './fetcher';
import { apiPaths } from './paths';
import type { WithReason } from './znodes';

export function useQuota(cluster: string, path: string) {
  return useQuery({
    queryKey: ['quota', cluster, path],
    queryFn: ({ signal }) => request<QuotaResponse>(apiPaths.of(cluster, 'quota', { path }), { signal }),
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
      request<SetQuotaResponse>(apiPaths.of(cluster, 'quota'), { method: 'PUT', body, reason }),
    // The form merges its draft with the new state.
    onError: (error, { path }) =>
      isApiError(error, 'VERSION_CONFLICT') &&
      client.invalidateQueries({ queryKey: ['quota', cluster, path] }),
    onSettled: () => client.invalidateQueries({ queryKey: ['changes', cluster] }),
  });
}
