import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { SizesRequest, SizesView } from '@/lib/api/sizes';
import type { UsageQuery, UsageView, WritesQuery, WritesView } from '@/lib/api/usage';
import { request } from './fetcher';
import { apiPaths } from './paths';
import { pollBackoffMs } from './poll-backoff';

const pollMaxMs = 600;

/** Returns the latest figures of a subtree. If that costs little, it measures the subtree when they are old or sparse. */
export function useUsage(cluster: string, query: UsageQuery) {
  const client = useQueryClient();
  const reload = () => client.invalidateQueries({ queryKey: ['usage', cluster] });
  const usage = useQuery({
    queryKey: ['usage', cluster, query],
    queryFn: ({ signal }) => request<UsageView>(apiPaths.of(cluster, 'usage', query), { signal }),
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchInterval: ({ state }) => state.data?.run?.state === 'running' && pollBackoffMs(pollMaxMs, state),
  });
  const start = useMutation({
    mutationFn: (body: SizesRequest) =>
      request<SizesView>(apiPaths.of(cluster, 'sizes'), { method: 'POST', body }),
    onSuccess: reload,
  });
  const stop = useMutation({
    mutationFn: (id: string) => request<SizesView>(apiPaths.of(cluster, `sizes/${id}`), { method: 'DELETE' }),
    onSuccess: reload,
  });

  const view = usage.isPlaceholderData || usage.isFetching ? undefined : usage.data;
  const lastPath = useRef<string | null>(null);
  const { mutate } = start;
  useEffect(() => {
    if (view === undefined || lastPath.current === view.path) return;
    const { path, result, run, cost } = view;
    // Only the first path of a visit is measured for its age, so that drilling down shows one state of the tree.
    const isOld = lastPath.current === null && result?.isStale === true;
    lastPath.current = path;
    if (cost.limit !== null && run?.state !== 'running' && (isOld || result?.isDetailed !== true))
      mutate({ path, limit: cost.limit });
  }, [view, mutate]);
  return { usage, start, stop };
}

/** `at` is the time of the page's other figures, with which these are read again. */
export function useMostWritten(cluster: string, query: WritesQuery, at: number) {
  return useQuery({
    queryKey: ['mostWritten', cluster, query, at],
    queryFn: ({ signal }) => request<WritesView>(apiPaths.of(cluster, 'usage/writes', query), { signal }),
    placeholderData: keepPreviousData,
  });
}
