import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type {
  ClientLabelInput,
  ClientLabelsResponse,
  ClientQuery,
  ClientResponse,
  SessionNamesResponse,
} from '@/lib/api/clients';
import { refreshClientNames } from './client-names';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** Names arrive late: reverse DNS takes a moment, and the console recognises an application in its next round. */
const pollMs = ({ state }: { readonly state: { readonly data?: { readonly pending: boolean } } }): number =>
  state.data?.pending === true ? 2_000 : 10_000;

/** The key begins like that of a session, so that a new reading also reloads this. */
export function useClient(cluster: string, client: ClientQuery) {
  return useQuery({
    queryKey: ['session', cluster, client],
    queryFn: ({ signal }) => request<ClientResponse>(apiPaths.of(cluster, 'client', client), { signal }),
    refetchInterval: pollMs,
  });
}

/** Returns the names of all sessions in the last reading. Only a search needs them all. */
export function useSessionNames(cluster: string, enabled: boolean) {
  return useQuery({
    queryKey: ['session', cluster, { names: true }],
    queryFn: ({ signal }) => request<SessionNamesResponse>(apiPaths.of(cluster, 'client-names'), { signal }),
    refetchInterval: pollMs,
    enabled,
  });
}

export function useClientLabels(cluster: string) {
  return useQuery({
    queryKey: ['clientLabels', cluster],
    queryFn: ({ signal }) => request<ClientLabelsResponse>(apiPaths.of(cluster, 'client-labels'), { signal }),
  });
}

export function useSetClientLabel(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ClientLabelInput) =>
      request<ClientLabelsResponse>(apiPaths.of(cluster, 'client-labels'), { method: 'PUT', body }),
    onSuccess(labels) {
      client.setQueryData(['clientLabels', cluster], labels);
      refreshClientNames(cluster);
      return client.invalidateQueries({ queryKey: ['session', cluster] });
    },
  });
}
