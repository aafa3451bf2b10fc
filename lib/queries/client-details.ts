import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ClientLabelInput, ClientQuery } from '@/lib/api/clients';
import { api, apiQuery, invalidate } from './api';
import { refreshClientNames } from './client-names';
import { clientRoutes } from './reading-routes';

/** Names arrive late: reverse DNS takes a moment, and the console recognises an application in its next round. */
const pollMs = ({ state }: { readonly state: { readonly data?: { readonly pending: boolean } } }): number =>
  state.data?.pending === true ? 2_000 : 10_000;

export function useClient(cluster: string, client: ClientQuery) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/client', { cluster, query: client }),
    refetchInterval: pollMs,
  });
}

/** Returns the names of all sessions in the last reading. Only a search needs them all. */
export function useSessionNames(cluster: string, enabled: boolean) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/client-names', { cluster }),
    refetchInterval: pollMs,
    enabled,
  });
}

const labelsQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/client-labels', { cluster });

export function useClientLabels(cluster: string) {
  return useQuery(labelsQuery(cluster));
}

export function useSetClientLabel(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ClientLabelInput) => api('PUT clusters/[cluster]/client-labels', { cluster, body }),
    onSuccess(labels) {
      client.setQueryData(labelsQuery(cluster).queryKey, labels);
      refreshClientNames(cluster);
      return invalidate(client, clientRoutes, { cluster });
    },
  });
}
