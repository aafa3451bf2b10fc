import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery, invalidate } from './api';
import { refreshClientNames } from './client-names';
import { readingRoutes } from './reading-routes';

/** The last result of reading the sessions. Only `useReadSessions` queries the members themselves. */

const sessionsQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/sessions', { cluster });

export function useSessions(cluster: string) {
  return useQuery(sessionsQuery(cluster));
}

export function useSession(cluster: string, id: string | null) {
  return useQuery(apiQuery('GET clusters/[cluster]/sessions/[id]', id === null ? null : { cluster, id }));
}

/** Queries the members, then refetches the views that derive from the result: sessions, locks and watches. */
export function useReadSessions(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/sessions', { cluster }),
    onSuccess(response) {
      client.setQueryData(sessionsQuery(cluster).queryKey, response);
      refreshClientNames(cluster);
    },
    onSettled: () => invalidate(client, readingRoutes, { cluster }),
  });
}
