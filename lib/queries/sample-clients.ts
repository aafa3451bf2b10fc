import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SampleClientsResponse, SampleRole, SampleSourceResponse } from '@/lib/api/sample';
import { refreshEvery, type RefreshChoice } from '@/lib/base/refresh';
import { request } from './fetcher';
import { apiPaths } from './paths';

const pollMs = 1_000;
const keyOf = (cluster: string) => ['living', cluster] as const;

/** Returns the activity of the sample's clients. The console tracks it, so no member is queried. */
export function useSampleClients(cluster: string, refresh: RefreshChoice) {
  return useQuery({
    queryKey: keyOf(cluster),
    queryFn: ({ signal }) => request<SampleClientsResponse>(apiPaths.of(cluster, 'living'), { signal }),
    refetchInterval: refreshEvery(refresh, pollMs),
  });
}

/** Loads the sample and starts its clients. Parts of it may exist already. */
export function useStartSampleClients(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () =>
      request<SampleClientsResponse>(apiPaths.of(cluster, 'living'), {
        method: 'POST',
        reason: 'start the sample',
      }),
    onSuccess: (living) => client.setQueryData(keyOf(cluster), living),
    onSettled: () => client.invalidateQueries(),
  });
}

export function useSampleClientSource(cluster: string, role: SampleRole) {
  return useQuery({
    queryKey: ['livingSource', role],
    queryFn: ({ signal }) =>
      request<SampleSourceResponse>(apiPaths.of(cluster, 'living/source', { role }), { signal }),
    staleTime: Infinity,
  });
}
