import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { isApiError } from '@/lib/api/errors';
import type { RegistryView } from '@/lib/base/registry-filter';
import { api, apiQuery, invalidate } from './api';
import { mayRetry } from './client';
import { useRefreshEvery } from './refresh';

const pollMs = 10_000;
/** While a scan or a verdict is pending. */
const waitingMs = 2_000;

const isStillReading = (error: Error): boolean => isApiError(error) && error.details['isReading'] === true;

export function useLenses(cluster: string) {
  const everyMs = useRefreshEvery(pollMs);
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/lenses', { cluster }),
    // The first reading of a large tree takes longer than a request waits.
    retry: (failures, error) => isStillReading(error) || mayRetry(failures, error),
    retryDelay: waitingMs,
    refetchInterval: ({ state: { data } }) =>
      data?.isScanning === true || data?.lenses.some(({ isPending }) => isPending) === true
        ? waitingMs
        : everyMs,
  });
}

/** Scans the tree for applications, and reads the known ones again. */
export function useLensScan(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('GET clusters/[cluster]/lenses', { cluster, query: { scan: '1' } }),
    onSuccess: () =>
      invalidate(
        client,
        [
          'GET clusters/[cluster]/lenses',
          'GET clusters/[cluster]/lenses/report',
          'GET clusters/[cluster]/lenses/registry',
        ],
        {
          cluster,
        },
      ),
  });
}

/** The last rows stay while the next ones load, so that typing a filter does not blank the table. */
export function useRegistry(cluster: string, path: string, view: RegistryView, filter: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/lenses/registry', { cluster, query: { path, view, filter } }),
    refetchInterval: useRefreshEvery(pollMs),
    placeholderData: keepPreviousData,
  });
}

export function useLensReport(cluster: string, system: string, path: string) {
  const everyMs = useRefreshEvery(pollMs);
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/lenses/report', { cluster, query: { system, path } }),
    refetchInterval: ({ state }) => (state.data?.isPending === true ? waitingMs : everyMs),
  });
}
