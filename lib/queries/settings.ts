import { useMutation, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import type { ConfigurationStatus } from '@/lib/api/configuration';
import type {
  ClusterRequest,
  ConnectionTestResponse,
  ManagedCluster,
  ManagedClustersResponse,
} from '@/lib/api/managed-clusters';
import { clusterQuery } from './clusters';
import { request } from './fetcher';
import { apiPaths } from './paths';

const statusPollMs = 5_000;
/** A test waits for each step's timeout, for many members. */
const connectionTestTimeoutMs = 90_000;

const statusKey = ['settings', 'configuration'];

/** Waits for the new lists, so that the next page knows the cluster when it opens. */
export async function refetchClusters(client: QueryClient): Promise<void> {
  await Promise.all([
    client.invalidateQueries({ queryKey: ['settings', 'clusters'], refetchType: 'all' }),
    client.invalidateQueries({ queryKey: ['clusters'], refetchType: 'all' }),
  ]);
}

/** Drops what was read from a cluster with its earlier credentials. */
export function forgetReads(client: QueryClient, cluster: string): void {
  client.removeQueries({ type: 'inactive', predicate: ({ queryKey }) => queryKey[1] === cluster });
}

export const useManagedClusters = () =>
  useQuery({
    queryKey: ['settings', 'clusters'],
    refetchOnMount: 'always',
    queryFn: ({ signal }) => request<ManagedClustersResponse>(apiPaths.settings('clusters'), { signal }),
  });

/** Adds a cluster if `id` is null. */
export function useClusterSave(id: string | null) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ClusterRequest) =>
      id === null
        ? request<ManagedCluster>(apiPaths.settings('clusters'), { method: 'POST', body })
        : request<ManagedCluster>(apiPaths.settings('clusters', id), { method: 'PUT', body }),
    onSuccess: () => refetchClusters(client),
  });
}

export function useClusterRemoval() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (id: string) => request(apiPaths.settings('clusters', id), { method: 'DELETE' }),
    onSuccess: () => refetchClusters(client),
  });
}

export const useConnectionTest = () =>
  useMutation({
    mutationFn: (body: ClusterRequest) =>
      request<ConnectionTestResponse>(apiPaths.settings('connection-test'), {
        method: 'POST',
        body,
        timeoutMs: connectionTestTimeoutMs,
      }),
  });

/** Also refetches the clusters when the console has loaded a changed file. */
export function useConfigurationStatus() {
  const client = useQueryClient();
  return useQuery({
    queryKey: statusKey,
    refetchInterval: statusPollMs,
    queryFn: async ({ signal }) => {
      const before = client.getQueryData<ConfigurationStatus>(statusKey);
      const status = await request<ConfigurationStatus>(apiPaths.settings('reload'), { signal });
      if (before !== undefined && before.loadedAt !== status.loadedAt) void refetchClusters(client);
      return status;
    },
  });
}

export function useReload() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => request<ConfigurationStatus>(apiPaths.settings('reload'), { method: 'POST' }),
    onSettled: () => client.invalidateQueries({ queryKey: ['settings'] }),
  });
}

/** Loads a new cluster for its pages. Returns false if the user, who may add clusters, has no role for this one. */
export const preloadCluster = (client: QueryClient, id: string): Promise<boolean> =>
  client.fetchQuery(clusterQuery(id)).then(
    ({ clusters }) => clusters.length > 0,
    () => false,
  );
