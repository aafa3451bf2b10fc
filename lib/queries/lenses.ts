import { useQuery } from '@tanstack/react-query';
import type { LensesResponse, LensNames, LensReport, LensWarnings } from '@/lib/api/lenses';
import { request } from './fetcher';
import { apiPaths } from './paths';

const pollMs = 10_000;
/** Names change only when a system gets a new server or table. */
const namesMs = 60_000;

export function useLenses(cluster: string) {
  return useQuery({
    queryKey: ['lenses', cluster],
    queryFn: ({ signal }) => request<LensesResponse>(apiPaths.of(cluster, 'lenses'), { signal }),
    refetchInterval: pollMs,
  });
}

export function useLensReport(cluster: string, system: string, path: string) {
  return useQuery({
    queryKey: ['lenses', cluster, system, path],
    queryFn: ({ signal }) =>
      request<LensReport>(apiPaths.of(cluster, 'lenses/report', { system, path }), { signal }),
    refetchInterval: pollMs,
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
