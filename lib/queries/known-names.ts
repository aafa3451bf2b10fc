import { useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import type { KnownNamesResponse } from '@/lib/api/known-names';
import { apiQuery } from './api';
import type { ChildList } from './children';
import { listsKey } from './tree-keys';

const scanningMs = 1_000;

export interface KnownNames extends Pick<
  KnownNamesResponse,
  'lists' | 'registries' | 'isCut' | 'isScanning'
> {
  /** The whole lists that this tab has loaded, by parent. They are newer than the console's. */
  readonly loaded: ReadonlyMap<string, readonly string[]>;
}

function loadedLists(client: QueryClient, cluster: string): KnownNames['loaded'] {
  const prefix = listsKey(cluster, null);
  const lists = new Map<string, readonly string[]>();
  for (const { queryKey, state } of client.getQueryCache().findAll({ queryKey: prefix })) {
    const list = state.data as ChildList | undefined;
    const isCurrent = state.status === 'success' && !state.isInvalidated;
    if (isCurrent && list !== undefined && list.names.length === list.total)
      lists.set(String(queryKey[prefix.length]), list.names);
  }
  return lists;
}

/** Returns the names that the console and this tab know when the caller mounts. It reads nothing from the members. */
export function useKnownNames(cluster: string): { readonly known: KnownNames; readonly isLoading: boolean } {
  const client = useQueryClient();
  const [loaded] = useState(() => loadedLists(client, cluster));
  const { data, isFetching } = useQuery({
    ...apiQuery('GET clusters/[cluster]/known-names', { cluster }),
    refetchInterval: ({ state }) => state.data?.isScanning === true && scanningMs,
    refetchOnWindowFocus: false,
    retry: false,
  });
  const known = useMemo(
    () => ({ lists: [], registries: [], isCut: false, isScanning: false, ...data, loaded }),
    [data, loaded],
  );
  return { known, isLoading: isFetching || data?.isScanning === true };
}
