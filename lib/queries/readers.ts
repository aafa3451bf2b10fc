import { useMutation } from '@tanstack/react-query';
import { useEffect } from 'react';
import { ownReadBytesMax } from '@/lib/api/member-facts/reading-costs';
import { api } from './api';
import { usePermissions } from './permissions';
import { useWatchesBytes } from './read-on-open';

/** Queries the members' watches to find the sessions that have read a znode again since a change. */
export function useReaders(cluster: string) {
  return useMutation({
    mutationFn: (query: { readonly path: string; readonly at?: number }) =>
      api('POST clusters/[cluster]/readers', { cluster, query }),
  });
}

/**
 * Reads the watches when the user starts to edit a value, if that is cheap. This baseline is needed to report later
 * which sessions were notified of the change.
 */
export function useReadersBaseline(cluster: string, path: string): void {
  const { mutate } = useReaders(cluster);
  const mayQuery = usePermissions(cluster).at('clients', path);
  const bytes = useWatchesBytes(cluster);
  const isSmall = mayQuery && typeof bytes === 'number' && bytes <= ownReadBytesMax;
  useEffect(() => {
    if (isSmall) mutate({ path });
  }, [isSmall, mutate, path]);
}
