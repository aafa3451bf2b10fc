import { useQuery, useQueryClient, type QueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { SavedWatchesRequest, SavedWatchesResponse, SeenRequest } from '@/lib/api/saved-watches';
import { api, apiKey, apiQuery } from './api';
import { useCluster } from './clusters';
import { usePermissions } from './permissions';

const route = 'GET clusters/[cluster]/saved-watches';

export type WatchUpdate = SavedWatchesRequest['watches'][number];

/** Whether the user can have watches in the cluster. Undefined until the cluster has loaded. */
export function useMayWatch(cluster: string): boolean | undefined {
  const view = useCluster(cluster);
  const mayRead = usePermissions(cluster).has('read');
  return view && mayRead && view.snapshot?.mode !== 'readOnly';
}

/** Returns the user's watches. The event stream keeps them up to date. */
export function useSavedWatches(cluster: string): UseQueryResult<SavedWatchesResponse> {
  const enabled = useMayWatch(cluster) === true;
  return useQuery({
    ...apiQuery(route, { cluster }),
    enabled,
    staleTime: Infinity,
    // The server counts differences for a limited time per request, so poll until every count is complete.
    refetchInterval: ({ state }) =>
      state.data?.watches.some(({ differences }) => differences === null) === true && 1_000,
  });
}

export async function refetchSavedWatches(client: QueryClient, cluster: string): Promise<void> {
  const queryKey = apiKey(route, { cluster });
  // A request in flight may have been answered before the change, so wait for it and then fetch again.
  if (client.isFetching({ queryKey }) > 0)
    await client.refetchQueries({ queryKey }, { cancelRefetch: false });
  await client.invalidateQueries({ queryKey }, { cancelRefetch: false });
}

/** Each request returns the whole list, which replaces the cached one. */
export interface WatchRequests {
  readonly read: () => Promise<SavedWatchesResponse>;
  readonly save: (watches: readonly WatchUpdate[]) => Promise<SavedWatchesResponse>;
  readonly remove: (path: string) => Promise<SavedWatchesResponse>;
  readonly markSeen: (body: SeenRequest) => Promise<SavedWatchesResponse>;
}

export function useWatchRequests(cluster: string): WatchRequests {
  const client = useQueryClient();
  return useMemo((): WatchRequests => {
    const keep = (list: SavedWatchesResponse): SavedWatchesResponse => {
      // Responses can arrive out of order. An older list must not replace a newer one.
      client.setQueryData(apiQuery(route, { cluster }).queryKey, (cached) =>
        cached !== undefined && cached.position > list.position ? cached : list,
      );
      return list;
    };
    return {
      read: () => api(route, { cluster }),
      save: (watches) =>
        api('PUT clusters/[cluster]/saved-watches', { cluster, body: { watches: [...watches] } }).then(keep),
      remove: (path) =>
        api('DELETE clusters/[cluster]/saved-watches', { cluster, query: { path } }).then(keep),
      markSeen: (body) => api('PUT clusters/[cluster]/saved-watches/seen', { cluster, body }).then(keep),
    };
  }, [client, cluster]);
}
