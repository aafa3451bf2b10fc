'use client';

import {
  parseAsBoolean,
  parseAsInteger,
  parseAsString,
  parseAsStringLiteral,
  useQueryStates,
  type inferParserType,
} from 'nuqs';
import { useMemo } from 'react';
import type { ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import { useChanges, type ChangesFilter } from '@/lib/queries/changes';
import { useFeedState, useLive } from '@/lib/queries/live';
import { shownRows } from '@/lib/queries/live-feed';
import { authorFilters, mergeChanges, type ChangeItem } from './merge';

// Repeats the API contract's values, because importing its module would add its parser to the bundle.
export const shownKinds = ['create', 'set', 'acl', 'delete'] as const satisfies NonNullable<
  ChangesQuery['kinds']
>;

const push = { history: 'push' } as const;

const parsers = {
  path: parseAsString.withOptions(push),
  below: parseAsBoolean.withDefault(true),
  q: parseAsString.withDefault(''),
  by: parseAsStringLiteral(authorFilters).withDefault('all'),
  kinds: parseAsStringLiteral(shownKinds),
  session: parseAsString.withOptions(push),
  client: parseAsString.withOptions(push),
  zxid: parseAsString.withOptions(push),
  from: parseAsInteger,
  to: parseAsInteger,
  /** Shows the znodes of this job. */
  job: parseAsString,
  /** The change whose details are open. */
  change: parseAsInteger.withOptions(push),
};

export type ChangesParams = inferParserType<typeof parsers>;
export type ParamsUpdate = Partial<{ [Key in keyof ChangesParams]: ChangesParams[Key] | null }>;

export interface FilterProps {
  readonly params: ChangesParams;
  readonly onParams: (next: ParamsUpdate) => void;
}

export const useChangesParams = () => useQueryStates(parsers);

export const unfiltered: ParamsUpdate = {
  path: null,
  below: null,
  q: null,
  by: null,
  kinds: null,
  session: null,
  client: null,
  zxid: null,
  from: null,
  to: null,
};

/** Whether a filter on session, client, zxid or time is set. Watch events cannot be filtered by these. */
export const hasJournalOnlyFilter = ({ session, client, zxid, from, to }: ChangesParams): boolean =>
  [session, client, zxid, from, to].some((one) => one !== null);

export function isFiltered(params: ChangesParams): boolean {
  const { path, q, by, kinds } = params;
  return path !== null || q !== '' || by !== 'all' || kinds !== null || hasJournalOnlyFilter(params);
}

function filterOf(params: ChangesParams): ChangesFilter {
  const { path, below, by, kinds, session, client, zxid, from, to, job } = params;
  if (job !== null) return { job };
  return {
    by,
    ...(path !== null && { path, below }),
    ...(kinds !== null && { kinds: [kinds] }),
    ...(session !== null && { session }),
    ...(client !== null && { client }),
    ...(zxid !== null && { zxid }),
    ...(from !== null && { from }),
    ...(to !== null && { to }),
  };
}

export interface ChangeItems {
  readonly items: readonly ChangeItem[];
  readonly isLoading: boolean;
  readonly error: Error | null;
  readonly retry: () => void;
  /** The number of watch events buffered while the list is paused. */
  readonly waiting: number;
  /** The number of watch events evicted by newer ones. */
  readonly evicted: number;
  readonly kept: ChangesResponse | undefined;
  /** Null if the journal has no more pages. */
  readonly older: { readonly isLoading: boolean; readonly load: () => void } | null;
}

/** Returns the changes that match the URL's filters. Includes watch events while the recorder is off. */
export function useChangeItems(cluster: string, params: ChangesParams, isRecorded: boolean): ChangeItems {
  const { path, below, q, by, job, kinds } = params;
  const feed = useFeedState(useLive().feed);
  const polling = isRecorded ? 'followsClosely' : 'follows';
  const query = useChanges(cluster, filterOf(params), feed.pausedAt === null ? polling : 'once');
  const pages = query.data?.pages;
  const { rows, waiting } = useMemo(() => shownRows(feed, ''), [feed]);
  const usesFeed = !isRecorded && !hasJournalOnlyFilter(params);
  const items = useMemo(() => {
    const changes = pages?.flatMap((page) => page.changes) ?? [];
    const filter =
      job === null
        ? { path, below, text: q, by, kinds }
        : { path: null, below, text: '', by: 'console' as const, kinds: null };
    return mergeChanges({ changes, hasOlder: query.hasNextPage, feed: usesFeed ? rows : [] }, filter);
  }, [pages, query.hasNextPage, rows, usesFeed, path, below, q, by, job, kinds]);
  return {
    items,
    isLoading: query.isPending && items.length === 0,
    error: query.error,
    retry: () => void query.refetch(),
    waiting: usesFeed ? waiting : 0,
    evicted: usesFeed ? feed.evicted : 0,
    kept: pages?.[0],
    older: query.hasNextPage
      ? { isLoading: query.isFetchingNextPage, load: () => void query.fetchNextPage() }
      : null,
  };
}
