import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { UsageQuery, WritesQuery } from '@/lib/api/usage';
import { apiQuery, invalidate } from './api';
import { pollBackoffMs } from './poll-backoff';
import { useRun } from './run';

const pollMaxMs = 600;

/** Returns the latest figures of a subtree. If that costs little, it measures the subtree when they are old or sparse. */
export function useUsage(cluster: string, query: UsageQuery) {
  const client = useQueryClient();
  const reload = () => invalidate(client, ['GET clusters/[cluster]/usage'], { cluster });
  const usage = useQuery({
    ...apiQuery('GET clusters/[cluster]/usage', { cluster, query }),
    placeholderData: keepPreviousData,
    staleTime: 0,
    refetchInterval: ({ state }) => state.data?.run?.state === 'running' && pollBackoffMs(pollMaxMs, state),
  });
  // The usage includes the run's view, so the run needs no poll of its own.
  const { start, stop } = useRun('clusters/[cluster]/sizes', cluster, null, {
    onStart: reload,
    onStop: reload,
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
    ...apiQuery('GET clusters/[cluster]/usage/writes', { cluster, query }, at),
    placeholderData: keepPreviousData,
  });
}
