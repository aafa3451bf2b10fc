import {
  focusManager,
  keepPreviousData,
  queryOptions,
  skipToken,
  useQuery,
  type QueryClient,
} from '@tanstack/react-query';
import type { ClusterInfo, ClustersResponse, ClusterView, SessionView } from '@/lib/api/clusters';
import { minuteMs } from '@/lib/base/duration';
import { api, apiKey, apiQuery } from './api';

export const clustersPollMs = 5_000;

/** All clusters. Only the fleet page and the open switcher poll this, because its cost grows with their number. */
export const clustersQuery = apiQuery('GET clusters', {});

/** The list of one cluster, which is empty if the user can see no such cluster. */
export const clusterQuery = (id: string | undefined) =>
  queryOptions({
    // The id is second, as in the keys of the cluster's own routes.
    queryKey: [...apiKey('GET clusters'), id],
    queryFn: id === undefined ? skipToken : ({ signal }) => api('GET clusters', { query: { id }, signal }),
    refetchInterval: clustersPollMs,
    // A component that appears between two polls needs no request of its own.
    staleTime: clustersPollMs,
  });

const partQuery = (query: { readonly limit: number; readonly name?: string }) =>
  apiQuery('GET clusters', { query });

const suggestedMax = 20;

/** Returns the first clusters. If there are more and `name` is not empty, it returns the first that match instead. */
export function useSuggestedClusters(name: string): {
  readonly clusters: readonly ClusterView[];
  readonly isLoading: boolean;
} {
  const { data, isLoading } = useQuery(partQuery({ limit: suggestedMax }));
  const first = data?.clusters ?? [];
  const isSearch = first.length === suggestedMax && name !== '';
  const found = useQuery({
    ...partQuery({ limit: suggestedMax, name: name.slice(0, 200) }),
    enabled: isSearch,
    placeholderData: keepPreviousData,
  });
  if (!isSearch) return { clusters: first, isLoading };
  return { clusters: found.data?.clusters ?? first, isLoading: found.isLoading || found.isPlaceholderData };
}

/** Loads all clusters once, for a picker. */
export function useClusters() {
  return useQuery(clustersQuery);
}

const firstOf = ({ clusters }: ClustersResponse): ClusterView | undefined => clusters[0];

function infoOf(response: ClustersResponse): ClusterInfo | undefined {
  const cluster = firstOf(response);
  if (cluster === undefined) return undefined;
  const { session: _session, health: _health, ...info } = cluster;
  return info;
}

/** Returns undefined while loading, or if no such cluster is configured. A poll alone does not render its user again. */
export function useCluster(cluster: string | undefined): ClusterInfo | undefined {
  return useQuery({ ...clusterQuery(cluster), select: infoOf }).data;
}

/** Like `useCluster`, with the console's session and the cluster's health. */
export function useClusterStatus(cluster: string | undefined): ClusterView | undefined {
  return useQuery({ ...clusterQuery(cluster), select: firstOf }).data;
}

const criticalCountOf = (response: ClustersResponse): number => firstOf(response)?.health?.criticalCount ?? 0;

/** The number of critical problems that the user sees, from the poll of `useCluster`. */
export function useCriticalCount(cluster: string): number {
  return useQuery({ ...clusterQuery(cluster), select: criticalCountOf }).data ?? 0;
}

/** Like `useCluster` without polling, for a cluster that a page only names. */
export function useNamedCluster(cluster: string | undefined): ClusterInfo | undefined {
  return useQuery({ ...clusterQuery(cluster), select: infoOf, refetchInterval: false }).data;
}

/** Returns the id of `last` or else of the first cluster. It is null if there is none, and undefined while loading. */
export function useFrameCluster(last: string | undefined): string | null | undefined {
  const own = useQuery(clusterQuery(last));
  const isMissing = last === undefined || own.data?.clusters.length === 0;
  const first = useQuery({
    ...partQuery({ limit: 1 }),
    refetchInterval: clustersPollMs,
    enabled: isMissing,
  });
  if (isMissing && first.data !== undefined) return firstOf(first.data)?.id ?? null;
  if (own.data !== undefined && firstOf(own.data) !== undefined) return last;
  return own.errorUpdateCount + first.errorUpdateCount > 0 ? null : undefined;
}

/** Advances the cached session's zxid to that of an event. It never moves backwards. */
export function writeZxid(client: QueryClient, cluster: string, zxid: string): void {
  const cached = client.getQueryData(clusterQuery(cluster).queryKey)?.clusters[0];
  if (cached === undefined || BigInt(cached.session.zxid) >= BigInt(zxid)) return;
  writeSession(client, cluster, { ...cached.session, zxid });
}

/** Each write restarts the timer of the poll, so frequent events would postpone it forever. An overdue poll is sent here. */
export function writeSession(client: QueryClient, cluster: string, session: SessionView): void {
  const { queryKey } = clusterQuery(cluster);
  const updatedAt = client.getQueryState(queryKey)?.dataUpdatedAt ?? 0;
  client.setQueryData(
    queryKey,
    (previous) =>
      previous && { ...previous, clusters: previous.clusters.map((view) => ({ ...view, session })) },
    { updatedAt },
  );
  if (Date.now() - updatedAt >= (focusManager.isFocused() ? clustersPollMs : minuteMs))
    void client.refetchQueries({ queryKey, type: 'active' }, { cancelRefetch: false });
}
