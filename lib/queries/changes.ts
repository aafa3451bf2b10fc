import {
  skipToken,
  useInfiniteQuery,
  useMutation,
  useQueries,
  useQuery,
  useQueryClient,
  type InfiniteData,
  type QueryClient,
  type QueryKey,
} from '@tanstack/react-query';
import type { ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import { changesPageMax } from '@/lib/api/limits';
import { api, apiKey, apiQuery, invalidate } from './api';
import { useRefreshEvery } from './refresh';
import { invalidateNode, type WithReason } from './znodes';
import { parentPath } from '@/lib/protocol/path';

/** Queries for a cluster's changes: this console's, and other clients' if they are recorded. */

/** Large, because repeats and subtree deletions collapse into few rows. */
const pageRows = changesPageMax;

const recordedAfterMs = 2_000;
const belowPollMs = 30_000;

/** Mirrors the API's `changesQuery`. */
export interface ChangesFilter {
  /** If absent, only this console's changes are listed, with one row per job. */
  readonly by?: ChangesQuery['by'];
  readonly path?: string;
  /** Also everything below the path. */
  readonly below?: boolean;
  /** The znodes of one job. */
  readonly job?: string;
  readonly session?: string;
  /** The address of a client. */
  readonly client?: string;
  readonly zxid?: string;
  readonly kinds?: readonly NonNullable<ChangesQuery['kinds']>[number][];
  readonly from?: number;
  readonly to?: number;
  /** Subtrees to omit. */
  readonly hide?: readonly string[];
  readonly ephemerals?: '0';
  readonly watch?: string;
  readonly q?: string;
}

function readChanges(
  cluster: string,
  { below, kinds, hide, ...filter }: ChangesFilter,
  page: { readonly before?: number; readonly after?: number; readonly limit: number },
  signal?: AbortSignal,
): Promise<ChangesResponse> {
  const lists = { kinds: kinds?.join(), hide: hide?.join('\n') };
  const query = { ...filter, below: below === true ? '1' : undefined, ...lists, ...page } as const;
  return api('GET clusters/[cluster]/changes', { cluster, query, signal });
}

const nextPageOf = (page: ChangesResponse): number | undefined =>
  page.more ? (page.next ?? page.changes.at(-1)?.id) : undefined;

export async function* allChangePages(
  cluster: string,
  filter: ChangesFilter,
): AsyncGenerator<ChangesResponse> {
  let before: number | undefined;
  do {
    const page = await readChanges(cluster, filter, { before, limit: pageRows });
    yield page;
    before = nextPageOf(page);
  } while (before !== undefined);
}

/** A search that has collected more new rows starts again. */
const newRowsMax = 2_000;

/** Adds a search's new matches to its pages, so that the history is searched only once. */
async function addNewMatches(
  client: QueryClient,
  queryKey: QueryKey,
  read: (after: number) => Promise<ChangesResponse>,
): Promise<null> {
  const pagesNow = () => client.getQueryData<InfiniteData<ChangesResponse>>(queryKey)?.pages ?? [];
  const isBusy = (): boolean => client.isFetching({ queryKey, exact: true }) > 0;
  const [first] = pagesNow();
  if (first?.search === undefined || isBusy()) return null;
  const { position, reached } = first.search;
  const fresh = await read(position);
  if (isBusy() || pagesNow()[0] !== first) return null;
  if (fresh.more || first.changes.length > newRowsMax || (first.next ?? 0) > position) {
    await client.refetchQueries({ queryKey, exact: true });
    return null;
  }
  const changes = [...fresh.changes, ...first.changes.filter(({ id }) => id <= position)];
  const search = { position: Math.max(position, fresh.search?.position ?? 0), reached };
  client.setQueryData<InfiniteData<ChangesResponse>>(
    queryKey,
    (data) => data && { ...data, pages: [{ ...first, changes, search }, ...data.pages.slice(1)] },
  );
  return null;
}

/** `everyMs` is the default poll interval, or false to keep the list as it is. */
export function useChanges(cluster: string, filter: ChangesFilter, everyMs: number | false) {
  const client = useQueryClient();
  const queryKey = [...apiKey('GET clusters/[cluster]/changes', { cluster }), filter];
  const refetchInterval = useRefreshEvery(everyMs);
  const isSearch = filter.q !== undefined;
  useQuery({
    queryKey: [...queryKey, 'newMatches'],
    queryFn: ({ signal }) =>
      addNewMatches(client, queryKey, (after) =>
        readChanges(cluster, filter, { after, limit: pageRows }, signal),
      ),
    enabled: isSearch && refetchInterval !== false,
    staleTime: 0,
    refetchInterval,
  });
  return useInfiniteQuery({
    queryKey,
    queryFn: ({ pageParam, signal }) =>
      readChanges(cluster, filter, { before: pageParam, limit: pageRows }, signal),
    initialPageParam: undefined as number | undefined,
    getNextPageParam: nextPageOf,
    staleTime: 0,
    refetchInterval: !isSearch && refetchInterval,
    refetchOnWindowFocus: !isSearch && everyMs !== false,
  });
}

export interface NewestOptions {
  /** Part of the query key: a different mark causes a new request. */
  readonly mark?: string | null;
  /** Returns the delay in ms before the next refetch, or false to stop. */
  readonly again?: (answer: ChangesResponse, fetchCount: number) => number | false;
}

/** Returns the newest few changes that match the filter. */
export function useNewestChanges(
  cluster: string,
  filter: ChangesFilter | null,
  limit: number,
  { mark = null, again }: NewestOptions = {},
) {
  return useQuery({
    queryKey: [...apiKey('GET clusters/[cluster]/changes', { cluster }), 'newest', filter, limit, mark],
    queryFn: filter === null ? skipToken : ({ signal }) => readChanges(cluster, filter, { limit }, signal),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      state.data !== undefined && again !== undefined && again(state.data, state.dataUpdateCount),
  });
}

/** Returns the newest changes below each folder. A recorder may store a change a moment after the page has seen it. */
export function useChangesBelow(cluster: string, paths: readonly string[], limit: number) {
  const everyMs = useRefreshEvery(belowPollMs);
  return useQueries({
    queries: paths.map((path) => ({
      ...apiQuery('GET clusters/[cluster]/changes', {
        cluster,
        query: { by: 'all', path, below: '1', limit },
      }),
      staleTime: 0,
      gcTime: 0,
      refetchInterval: ({ state }: { state: { dataUpdateCount: number } }) =>
        state.dataUpdateCount < 2 ? recordedAfterMs : everyMs,
    })),
  });
}

export function useChange(cluster: string, id: number) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/changes/[id]', { cluster, id }),
    staleTime: 0,
  });
}

/** Separate from the details, because the search may take seconds. */
export function useGroupStart(cluster: string, id: number, enabled: boolean) {
  return useQuery({
    enabled,
    ...apiQuery('GET clusters/[cluster]/changes/[id]', { cluster, id, query: { group: '1' } }),
    select: ({ group }) => group,
  });
}

/** Undoes a change, then refetches the znode, its parent and the journal. */
export function useUndo(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, reason }: { id: number; path: string } & WithReason) =>
      api('POST clusters/[cluster]/changes/[id]/undo', { cluster, id, reason }),
    onSettled: (_answer, _error, { id, path }) =>
      Promise.all([
        invalidate(client, ['GET clusters/[cluster]/changes'], { cluster }),
        client.invalidateQueries({
          queryKey: apiKey('GET clusters/[cluster]/changes/[id]', { cluster, id }),
          exact: true,
        }),
        invalidateNode(client, cluster, path),
        invalidateNode(client, cluster, parentPath(path)),
      ]),
  });
}
