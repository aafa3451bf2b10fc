'use client';

import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { sortFromText, sortToText, type Sort } from '@/components/ui/sort';

const sessionViews = ['clients', 'hosts', 'watches', 'labels'] as const;
export const watchSides = ['path', 'session'] as const;
export type WatchSide = (typeof watchSides)[number];

const throttled = { history: 'replace', throttleMs: 200 } as const;

export function useSessionsUrlState() {
  const [query, setQuery] = useQueryStates({
    view: parseAsStringLiteral(sessionViews).withDefault('clients'),
    q: parseAsString.withDefault(''),
    sort: parseAsString,
    id: parseAsString,
    by: parseAsStringLiteral(watchSides).withDefault('path'),
    watched: parseAsString,
  });
  return {
    view: query.view,
    q: query.q,
    sort: sortFromText(query.sort),
    id: query.id,
    by: query.by,
    watched: query.watched,
    setQ: (q: string) => void setQuery({ q: q === '' ? null : q }, throttled),
    setSort: (sort: Sort | null) => void setQuery({ sort: sortToText(sort) }),
    setId: (id: string | null) => void setQuery({ id }, { history: 'push' }),
    setBy: (by: WatchSide) => void setQuery({ by, sort: null, watched: null, id: null }, { history: 'push' }),
    setWatched: (watched: string | null) => void setQuery({ watched }, { history: 'push' }),
  };
}

export type SessionsUrlState = ReturnType<typeof useSessionsUrlState>;
