import { queryOptions, useQueries, useQuery, type QueryClient } from '@tanstack/react-query';
import type { StatView } from '@/lib/api/common';
import type { ChildrenResponse } from '@/lib/api/znodes';
import { api, apiQuery } from './api';
import { usePointInTime } from './point-in-time';
import { useRefreshEvery } from './refresh';
import { withPaths, type RowStats } from './row-stats';
import { childrenKey } from './tree-keys';

/**
 * Loads complete lists of children. The first page is shown immediately, and further pages are appended in the
 * background. A reloaded list replaces the old one only when it is complete, so the view does not jump.
 */

/** The server's limit of names per request. Importing it from the API module would add a parser to the bundle. */
const pageNames = 20_000;
/** How often loading restarts if the list changes between pages. After that, live events correct it. */
const restartsMax = 2;
/** The rows that come with a list's first answer. They fill a screen that is 1,200 px high. */
export const firstRows = 40;
const overridesPollMs = 10_000;

export interface ChildList {
  readonly names: readonly string[];
  readonly total: number;
  readonly matching: number;
  /** The parent's Stat from the first page. Null if the user may see only the parent's name. */
  readonly stat: StatView | null;
}

interface ListRequest {
  readonly cluster: string;
  readonly path: string;
  readonly filter: string;
  readonly at: number | null;
  /** Set to request the first rows too. Receives the first page. */
  readonly onRows?: (page: ChildrenResponse) => void;
}

function readPage({ cluster, path, filter, at, onRows }: ListRequest, offset: number, signal: AbortSignal) {
  const query = {
    path,
    offset,
    limit: pageNames,
    filter: filter === '' ? undefined : filter,
    rows: onRows !== undefined && offset === 0 ? firstRows : undefined,
    at: at ?? undefined,
  };
  return api('GET clusters/[cluster]/children', { cluster, query, signal, timeoutMs: 60_000 });
}

/** Requests one name and no rows, because only the Dubbo override rules in the response are needed. */
const overridesQuery = (cluster: string, path: string, at: number | null) =>
  apiQuery('GET clusters/[cluster]/children', {
    cluster,
    query: { path, limit: 1, rows: 0, at: at ?? undefined },
  });

/**
 * Returns the Dubbo override rules for a list of providers.
 * They are polled, because they can change while the list does not.
 */
export function useOverrides(cluster: string, path: string, enabled: boolean) {
  const at = usePointInTime()?.at ?? null;
  const everyMs = useRefreshEvery(overridesPollMs);
  const query = overridesQuery(cluster, path, at);
  const { data } = useQuery({ ...query, enabled, refetchInterval: at === null && everyMs });
  return enabled ? data?.overrides : undefined;
}

/** With `rows`, the first load also fills that store. Later loads need not, because watches keep the rows current. */
export function childrenQuery(
  client: QueryClient,
  cluster: string,
  path: string,
  filter = '',
  at: number | null = null,
  rows?: RowStats,
) {
  const queryKey = childrenKey(cluster, path, filter, at);
  return queryOptions({
    queryKey,
    queryFn: async ({ signal }): Promise<ChildList> => {
      const isFirst = rows !== undefined && client.getQueryData(queryKey) === undefined;
      const mark = rows?.mark();
      const onRows = (page: ChildrenResponse): void => {
        if (page.rows !== undefined) rows!.accept(withPaths(path, page.rows), mark!);
        if (page.overrides === undefined) return;
        client.setQueryData(overridesQuery(cluster, path, at).queryKey, { ...page, names: [], rows: [] });
      };
      const params = { cluster, path, filter, at, ...(isFirst && { onRows }) };
      const show = (list: ChildList): void => {
        const cached = client.getQueryData<ChildList>(queryKey);
        // A partial list may only replace another partial list, never a complete one.
        const growing = cached === undefined || cached.names.length < cached.matching;
        if (growing && !signal.aborted) client.setQueryData(queryKey, list);
      };
      for (let attempt = 0; ; attempt += 1) {
        const list = await readWhole(params, signal, attempt >= restartsMax, show);
        if (list === null) continue;
        // An event during the first load found no list to compare its Stat with.
        if (isFirst) setTimeout(() => rows.recheck(path));
        return list;
      }
    },
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 60_000,
    // Never retry automatically: repeated requests for an oversize list have brought servers down.
    retry: false,
    retryOnMount: false,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
    structuralSharing: false,
  });
}

/** Returns null if the list changed between pages, unless `acceptTorn` is set. */
async function readWhole(
  params: ListRequest,
  signal: AbortSignal,
  acceptTorn: boolean,
  show: (list: ChildList) => void,
): Promise<ChildList | null> {
  const first = await readPage(params, 0, signal);
  params.onRows?.(first);
  let names: readonly string[] = first.names;
  const listOf = (): ChildList => ({ names, total: first.total, matching: first.matching, stat: first.stat });
  while (names.length < first.matching) {
    show(listOf());
    const page = await readPage(params, names.length, signal);
    const torn = page.stat?.pzxid !== first.stat?.pzxid || page.stat?.cversion !== first.stat?.cversion;
    if (torn && !acceptTorn) return null;
    names = torn ? [...new Set([...names, ...page.names])] : [...names, ...page.names];
    if (page.names.length === 0) break;
  }
  return { ...listOf(), matching: names.length < first.matching ? names.length : first.matching };
}

export function useChildren(
  client: QueryClient,
  cluster: string,
  path: string,
  filter: string,
  rows?: RowStats,
) {
  const at = usePointInTime()?.at ?? null;
  return useQuery(childrenQuery(client, cluster, path, filter, at, rows));
}

/** Loads the children of several znodes. */
export function useChildLists(
  client: QueryClient,
  cluster: string,
  params: readonly { readonly path: string; readonly filter: string; readonly rows?: RowStats }[],
) {
  const at = usePointInTime()?.at ?? null;
  return useQueries({
    queries: params.map(({ path, filter, rows }) => childrenQuery(client, cluster, path, filter, at, rows)),
  });
}
