'use client';

import {
  parseAsArrayOf,
  parseAsBoolean,
  parseAsInteger,
  parseAsString,
  parseAsStringLiteral,
  useQueryStates,
  type inferParserType,
} from 'nuqs';
import { useEffect, useMemo, useState } from 'react';
import type { ChangeItem } from '@/components/change-row/change-item';
import type { ChangeRow, ChangesQuery, ChangesResponse } from '@/lib/api/changes';
import { useChanges, type ChangesFilter } from '@/lib/queries/changes';
import type { FeedRow } from '@/lib/queries/live-feed';
import { usePaused } from '@/lib/queries/refresh';
import { authorFilters, mergeChanges } from './merge';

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
  /** Subtrees that the list omits. */
  hide: parseAsArrayOf(parseAsString).withDefault([]).withOptions(push),
  ephemerals: parseAsBoolean.withDefault(true),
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

/** `pathKey` is the name of `path` in the address. */
export const useChangesParams = (pathKey = 'path') => useQueryStates(parsers, { urlKeys: { path: pathKey } });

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
  hide: null,
  ephemerals: null,
};

/** Whether a filter on session, client, zxid or time is set. Watch events cannot be filtered by these. */
export const hasJournalOnlyFilter = ({ session, client, zxid, from, to }: ChangesParams): boolean =>
  [session, client, zxid, from, to].some((one) => one !== null);

export const isHiding = ({ hide, ephemerals }: ChangesParams): boolean => hide.length > 0 || !ephemerals;

export const hiding = ({ hide }: ChangesParams, path: string): ParamsUpdate => ({
  hide: [...new Set([...hide, path])],
});

export function isFiltered(params: ChangesParams): boolean {
  const { path, q, by, kinds } = params;
  const isNarrowed = path !== null || q !== '' || by !== 'all' || kinds !== null;
  return isNarrowed || hasJournalOnlyFilter(params) || isHiding(params);
}

function filterOf(params: ChangesParams): ChangesFilter {
  const { path, below, by, kinds, session, client, zxid, from, to, job, hide, ephemerals } = params;
  const q = params.q.trim();
  if (job !== null) return { by: 'console', job };
  return {
    by,
    ...(q !== '' && { q }),
    ...(path !== null && { path, below }),
    ...(kinds !== null && { kinds: [kinds] }),
    ...(session !== null && { session }),
    ...(client !== null && { client }),
    ...(zxid !== null && { zxid }),
    ...(from !== null && { from }),
    ...(to !== null && { to }),
    ...(hide.length > 0 && { hide }),
    ...(!ephemerals && { ephemerals: '0' as const }),
  };
}

export interface ChangeItems {
  readonly items: readonly ChangeItem[];
  readonly query: ReturnType<typeof useChanges>;
  /** The search continues by itself. */
  readonly isSearching: boolean;
  readonly filter: ChangesFilter;
  /** Adds the matching watch events to a complete list of changes. */
  readonly withEvents: (changes: readonly ChangeRow[]) => ChangeItem[];
}

export interface ChangeSource {
  readonly isRecorded: boolean;
  /** Watch events. They are listed while the recorder is off. */
  readonly feed: readonly FeedRow[];
  /** Keeps the list as it is, so that rows do not move under the reader. */
  readonly isHeld: boolean;
  readonly watch?: string | undefined;
}

/** A page of a search takes up to three seconds, and can be empty. */
const searchedPagesMax = 10;
/** A search stops at this many matches, or after `searchedPagesMax` pages. */
const screenRows = 20;

const needsMore = (pages: readonly ChangesResponse[]): boolean =>
  pages.length < searchedPagesMax &&
  pages.flatMap(({ changes }) => changes).filter(({ kind }) => kind !== 'gap').length < screenRows;

/** Returns the changes that match the URL's filters. */
export function useChangeItems(cluster: string, params: ChangesParams, source: ChangeSource): ChangeItems {
  const { path, below, q, by, job, kinds, hide, ephemerals } = params;
  // A recorder has every change at once. A search and hidden changes make a response expensive.
  const { watch } = source;
  const everyMs = source.isRecorded && !isHiding(params) && q === '' ? 2_000 : 5_000;
  const wanted = { ...filterOf(params), ...(watch !== undefined && { watch }) };
  const query = useChanges(cluster, wanted, !source.isHeld && everyMs);
  const { hasNextPage, dataUpdatedAt, isFetching, fetchNextPage } = query;
  const pages = query.data?.pages;
  const isSearching = wanted.q !== undefined && hasNextPage && !query.isError && needsMore(pages!);
  useEffect(() => {
    if (isSearching && !isFetching) void fetchNextPage();
  }, [isSearching, isFetching, dataUpdatedAt, fetchNextPage]);
  const isFrozen = usePaused() || source.isHeld;
  const [shown, setShown] = useState({ feed: source.feed, at: dataUpdatedAt });
  // Frozen events are released together with the next response.
  if (shown.at !== dataUpdatedAt || (!isFrozen && shown.feed !== source.feed))
    setShown({ feed: source.feed, at: dataUpdatedAt });
  const feed = source.isRecorded || hasJournalOnlyFilter(params) || job !== null ? null : shown.feed;
  const eventFilter = useMemo(
    () => ({ path, below, text: q, by, kinds, hide, ephemerals }),
    [path, below, q, by, kinds, hide, ephemerals],
  );
  const items = useMemo(() => {
    const changes = pages?.flatMap((page) => page.changes) ?? [];
    return mergeChanges({ changes, hasOlder: hasNextPage, feed: feed ?? [] }, eventFilter);
  }, [pages, hasNextPage, feed, eventFilter]);
  const withEvents = (changes: readonly ChangeRow[]): ChangeItem[] =>
    mergeChanges({ changes, hasOlder: false, feed: feed ?? [] }, eventFilter);
  return { items, query, isSearching, filter: wanted, withEvents };
}
