import { keepPreviousData, useQuery, type UseQueryResult } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { SavedWatch } from '@/lib/api/saved-watches';
import type { DifferencesQuery, DifferencesResponse } from '@/lib/api/watch-differences';
import { apiQuery } from './api';
import { useCluster } from './clusters';
import { useSavedWatches } from './saved-watches';

export type DifferencesFilter = Partial<Omit<DifferencesQuery, 'watch'>>;

/** Follows the list of watches, which the event stream keeps up to date. A null filter loads nothing. */
export function useDifferences(
  cluster: string,
  { path, mode, ignored, state }: SavedWatch,
  filter: DifferencesFilter | null,
): UseQueryResult<DifferencesResponse> {
  const address = filter && { cluster, query: { ...filter, watch: path } };
  // Another scope or other roles also select other changes of the past.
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
  // After the history was deleted, a new answer stays behind an old list.
  const pauseMs = isBehind && dataUpdatedAt > listedAt ? 1_000 : 0;
  useEffect(() => {
    const timer = isDue ? setTimeout(() => void refetch({ cancelRefetch: false }), pauseMs) : undefined;
    return () => clearTimeout(timer);
  }, [isDue, pauseMs, dataUpdatedAt, refetch]);
  return query;
}
