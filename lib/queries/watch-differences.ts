import { keepPreviousData, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { SavedWatch } from '@/lib/api/saved-watches';
import type { DifferencesQuery, DifferencesResponse } from '@/lib/api/watch-differences';
import { apiQuery } from './api';
import { useCluster } from './clusters';
import { useSavedWatches } from './saved-watches';

export type DifferencesFilter = Partial<Omit<DifferencesQuery, 'watch'>>;

/** Refetches when the list of watches, which the event stream updates, has a newer position. A null filter loads nothing. */
export function useDifferences(
  cluster: string,
  { path, mode, ignored, state }: SavedWatch,
  filter: DifferencesFilter | null,
): UseQueryResult<DifferencesResponse> {
  const address = filter && { cluster, query: { ...filter, watch: path } };
  // These are part of the query key, because the watch's scope and the user's roles decide which past changes match.
  const selection = [mode, ignored, state === 'hidden', useCluster(cluster)?.grants];
  const query = useQuery({
    ...apiQuery('GET clusters/[cluster]/saved-watches/differences', address, selection),
    placeholderData: keepPreviousData,
    gcTime: 0,
  });
  const { data, dataUpdatedAt, isFetching, isError, errorUpdatedAt, refetch } = query;
  const { data: list, dataUpdatedAt: listedAt } = useSavedWatches(cluster);
  const isBehind = data !== undefined && data.position < (list?.position ?? 0);
  const isDue =
    address !== null &&
    !isFetching &&
    (isError ? listedAt > errorUpdatedAt : isBehind || data?.isComplete === false);
  // After the history was deleted, even a fresh response is behind the cached list. The pause prevents a tight loop.
  const pauseMs = isBehind && dataUpdatedAt > listedAt ? 1_000 : 0;
  useEffect(() => {
    const timer = isDue ? setTimeout(() => void refetch({ cancelRefetch: false }), pauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [isDue, pauseMs, dataUpdatedAt, refetch]);
  return query;
}
