import {
  keepPreviousData,
  queryOptions,
  useMutation,
  useQueries,
  useQuery,
  useQueryClient,
} from '@tanstack/react-query';
import type { ServiceAddress } from '@/lib/api/dubbo-service';
import { isApiError } from '@/lib/api/errors';
import type { LensView } from '@/lib/api/lenses';
import type { RegistryView } from '@/lib/api/applications/registry-filter';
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

const reportQuery = (cluster: string, system: string, path: string, everyMs: number | false) =>
  queryOptions({
    ...apiQuery('GET clusters/[cluster]/lenses/report', { cluster, query: { system, path } }),
    refetchInterval: ({ state }) => (state.data?.isPending === true ? waitingMs : everyMs),
  });

export const useLensReport = (cluster: string, system: string, path: string) =>
  useQuery(reportQuery(cluster, system, path, useRefreshEvery(pollMs)));

export function useLensReports(cluster: string, roots: readonly Pick<LensView, 'system' | 'root'>[]) {
  const everyMs = useRefreshEvery(pollMs);
  return useQueries({
    queries: roots.map(({ system, root }) => reportQuery(cluster, system, root, everyMs)),
  });
}

/**
 * `mark` changes with the list of providers, which is live. The last answer stays until the next one arrives, so that the
 * table below it does not jump.
 */
export function useDubboService(cluster: string, query: ServiceAddress | null, mark: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/lenses/service', query && { cluster, query }, mark),
    refetchInterval: useRefreshEvery(pollMs),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
}
