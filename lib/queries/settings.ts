import { useMutation, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import type { ClusterRequest, ConnectionTestQuery, IdentityAnswer } from '@/lib/api/managed-clusters';
import { api, apiKey, apiQuery, invalidate } from './api';
import { clusterQuery } from './clusters';

const statusPollMs = 5_000;
/** A test waits for each step's timeout, for many members. */
const connectionTestTimeoutMs = 90_000;

const statusQuery = apiQuery('GET settings/reload', {});

/** Waits for the new lists, so that the next page knows the cluster when it opens. */
export async function refetchClusters(client: QueryClient): Promise<void> {
  await Promise.all([
    client.invalidateQueries({ queryKey: apiKey('GET settings/clusters'), refetchType: 'all' }),
    client.invalidateQueries({ queryKey: apiKey('GET clusters'), refetchType: 'all' }),
  ]);
}

/** Drops what was read from a cluster with its earlier credentials. */
export function forgetReads(client: QueryClient, cluster: string): void {
  client.removeQueries({ type: 'inactive', predicate: ({ queryKey }) => queryKey[1] === cluster });
}

export const useManagedClusters = () =>
  useQuery({
    refetchOnMount: 'always',
    ...apiQuery('GET settings/clusters', {}),
  });

/** Adds a cluster if `id` is null. */
export function useClusterSave(id: string | null) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ClusterRequest) =>
      id === null ? api('POST settings/clusters', { body }) : api('PUT settings/clusters/[id]', { id, body }),
    onSuccess: () => refetchClusters(client),
  });
}

export function useClusterRemoval() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (id: string) => api('DELETE settings/clusters/[id]', { id }),
    onSuccess: () => refetchClusters(client),
  });
}

export function useIdentityAnswer(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: IdentityAnswer) => api('PUT settings/clusters/[id]/identity', { id, body }),
    onSuccess: () => {
      forgetReads(client, id);
      return refetchClusters(client);
    },
  });
}

export const useConnectionTest = (query: ConnectionTestQuery) =>
  useMutation({
    mutationFn: (body: ClusterRequest) =>
      api('POST settings/connection-test', { query, body, timeoutMs: connectionTestTimeoutMs }),
  });

/** Also refetches the clusters when the console has loaded a changed file. */
export function useConfigurationStatus() {
  const client = useQueryClient();
  return useQuery({
    queryKey: statusQuery.queryKey,
    refetchInterval: statusPollMs,
    queryFn: async ({ signal }) => {
      const before = client.getQueryData(statusQuery.queryKey);
      const status = await api('GET settings/reload', { signal });
      if (before !== undefined && before.loadedAt !== status.loadedAt) void refetchClusters(client);
      return status;
    },
  });
}

export function useReload() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST settings/reload'),
    onSettled: () =>
      invalidate(client, [
        'GET settings/reload',
        'GET settings/clusters',
        'GET settings/users',
        'GET settings/roles',
      ]),
  });
}

/** Loads a new cluster for its pages. Returns false if the user, who may add clusters, has no role for this one. */
export const preloadCluster = (client: QueryClient, id: string): Promise<boolean> =>
  client.fetchQuery(clusterQuery(id)).then(
    ({ clusters }) => clusters.length > 0,
    () => false,
  );
