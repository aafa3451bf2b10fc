import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery, invalidate } from './api';
import { readingRoutes } from './reading-routes';

/** Returns the watch counts, and the watches as they were last read. */
export function useWatchReading(cluster: string, filter: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/watches', { cluster, query: { q: filter } }),
    placeholderData: keepPreviousData,
  });
}

export function useReadWatches(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/watches', { cluster }),
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/sessions', ...readingRoutes], { cluster }),
  });
}

export function useWatchers(cluster: string, path: string | null) {
  return useQuery(
    apiQuery('GET clusters/[cluster]/watchers', path === null ? null : { cluster, query: { path } }),
  );
}
