import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SampleRole } from '@/lib/api/sample';
import { api, apiQuery } from './api';
import { useRefreshEvery } from './refresh';

const pollMs = 1_000;
const clientsQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/living', { cluster });

/** Returns the activity of the sample's clients. The console tracks it, so no member is queried. */
export function useSampleClients(cluster: string) {
  return useQuery({
    ...clientsQuery(cluster),
    refetchInterval: useRefreshEvery(pollMs),
  });
}

/** Loads the sample and starts its clients. Parts of it may exist already. */
export function useStartSampleClients(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/living', { cluster, reason: 'start the sample' }),
    onSuccess: (living) => client.setQueryData(clientsQuery(cluster).queryKey, living),
    onSettled: () => client.invalidateQueries(),
  });
}

export function useSampleClientSource(cluster: string, role: SampleRole) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/living/source', { cluster, query: { role } }),
    staleTime: Infinity,
  });
}
