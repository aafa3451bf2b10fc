import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { LensesResponse, LensNames, LensReport, LensWarnings } from '@/lib/api/lenses';
import { request } from './fetcher';
import { apiPaths } from './paths';

const pollMs = 10_000;
/** While a scan or a verdict is pending. */
const waitingMs = 2_000;
/** Names change only when a system gets a new server or table. */
const namesMs = 60_000;

export function useLenses(cluster: string) {
  return useQuery({
    queryKey: ['lenses', cluster],
    queryFn: ({ signal }) => request<LensesResponse>(apiPaths.of(cluster, 'lenses'), { signal }),
    refetchInterval: ({ state: { data } }) =>
      data?.isScanning === true || data?.lenses.some(({ isPending }) => isPending) === true
        ? waitingMs
        : pollMs,
  });
}

/** Scans the tree for applications, and reads the known ones again. */
export function useLensScan(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => request<LensesResponse>(apiPaths.of(cluster, 'lenses', { scan: 1 })),
    onSuccess: () => client.invalidateQueries({ queryKey: ['lenses', cluster] }),
  });
}

export function useLensReport(cluster: string, system: string, path: string) {
  return useQuery({
    queryKey: ['lenses', cluster, system, path],
    queryFn: ({ signal }) =>
      request<LensReport>(apiPaths.of(cluster, 'lenses/report', { system, path }), { signal }),
    refetchInterval: ({ state }) => (state.data?.isPending === true ? waitingMs : pollMs),
  });
}

/** Returns readable labels by path. Empty while loading. */
export function useLensNames(cluster: string): LensNames['names'] {
  const { data } = useQuery({
    queryKey: ['lensNames', cluster],
    queryFn: ({ signal }) => request<LensNames>(apiPaths.of(cluster, 'lenses/names'), { signal }),
    refetchInterval: namesMs,
    refetchOnWindowFocus: false,
  });
  return data?.names ?? none;
}
const none = {};

export function useLensWarnings(cluster: string, path: string) {
  return useQuery({
    queryKey: ['lensWarnings', cluster, path],
    queryFn: ({ signal }) =>
      request<LensWarnings>(apiPaths.of(cluster, 'lenses/warnings', { path }), { signal }),
    // The effect of a deletion depends on which clients are alive right now.
    staleTime: 0,
  });
}
