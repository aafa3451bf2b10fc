import { queryOptions, useQuery, type QueryClient } from '@tanstack/react-query';
import type { ClustersResponse, ClusterView, SessionView } from '@/lib/api/clusters';
import { request } from './fetcher';
import { apiPaths } from './paths';

const pollMs = 5_000;

export const clustersQuery = queryOptions({
  queryKey: ['clusters'],
  queryFn: ({ signal }) => request<ClustersResponse>(apiPaths.clusters(), { signal }),
  refetchInterval: pollMs,
});

export function useClusters() {
  return useQuery(clustersQuery);
}

/** Returns undefined while loading, or if no such cluster is configured. */
export function useCluster(cluster: string): ClusterView | undefined {
  return useQuery({ ...clustersQuery, select: ({ clusters }) => clusters.find(({ id }) => id === cluster) })
    .data;
}

/** Advances the cached session's zxid to that of an event. It never moves backwards. */
export function writeZxid(client: QueryClient, cluster: string, zxid: string): void {
  const cached = client.getQueryData(clustersQuery.queryKey)?.clusters.find(({ id }) => id === cluster);
  if (cached === undefined || BigInt(cached.session.zxid) >= BigInt(zxid)) return;
  writeSession(client, cluster, { ...cached.session, zxid });
}

export function writeSession(client: QueryClient, cluster: string, session: SessionView): void {
  client.setQueryData(clustersQuery.queryKey, (previous) =>
    previous === undefined
      ? undefined
      : {
          ...previous,
          clusters: previous.clusters.map((view) => (view.id === cluster ? { ...view, session } : view)),
        },
  );
}
