import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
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
    // The user's input is compared with the quota as it was when the form opened.
    refetchOnWindowFocus: false,
  });
}

export function useSetQuota(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ reason, ...body }: SetQuotaRequest & WithReason) =>
      request<SetQuotaResponse>(apiPaths.of(cluster, 'quota'), { method: 'PUT', body, reason }),
    onSettled: () => client.invalidateQueries({ queryKey: ['changes', cluster] }),
  });
}
