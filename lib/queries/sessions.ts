import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SessionResponse, SessionsResponse } from '@/lib/api/sessions';
import { refreshClientNames } from './client-names';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** The last result of reading the sessions. Only `useReadSessions` queries the members themselves. */

const sessionsQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['sessions', cluster],
    queryFn: ({ signal }) => request<SessionsResponse>(apiPaths.of(cluster, 'sessions'), { signal }),
  });

export function useSessions(cluster: string) {
  return useQuery(sessionsQuery(cluster));
}

export function useSession(cluster: string, id: string | null) {
  return useQuery({
    queryKey: ['session', cluster, id],
    queryFn: ({ signal }) =>
      request<SessionResponse>(apiPaths.of(cluster, `sessions/${encodeURIComponent(id ?? '')}`), { signal }),
    enabled: id !== null,
  });
}

/** Queries the members, then refetches the views that derive from the result: sessions, locks and watches. */
export function useReadSessions(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () =>
      request<SessionsResponse>(apiPaths.of(cluster, 'sessions'), { method: 'POST', body: {} }),
    onSuccess(response) {
      client.setQueryData(sessionsQuery(cluster).queryKey, response);
      refreshClientNames(cluster);
    },
    onSettled: () =>
      Promise.all(
        ['session', 'watches', 'watchers', 'locks'].map((name) =>
          client.invalidateQueries({ queryKey: [name, cluster] }),
        ),
      ),
  });
}
