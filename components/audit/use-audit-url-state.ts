'use client';

import { useCallback } from 'react';
import { parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import { auditPeriods } from './periods';

const results = ['done', 'partial', 'started', 'refused', 'failed', 'unknown'] as const;
const noFilter = { q: null, who: null, act: null, result: null, cluster: null, path: null, since: null };

export function useAuditUrlState() {
  const [query, setQuery] = useQueryStates(
    {
      q: parseAsString.withDefault(''),
      who: parseAsString.withDefault(''),
      act: parseAsString,
      result: parseAsStringLiteral(results),
      cluster: parseAsString,
      path: parseAsString.withDefault(''),
      since: parseAsStringLiteral(auditPeriods).withDefault('all'),
    },
    { history: 'replace', throttleMs: 200 },
  );
  const setWho = useCallback((name: string) => void setQuery({ who: name }), [setQuery]);
  const { q, who, act, result, cluster, path, since } = query;
  const isFiltered = [q, who, path].some((text) => text !== '') || [act, result, cluster].some(Boolean);
  return {
    query,
    isFiltered: isFiltered || since !== 'all',
    set: (change: Partial<typeof query>) => void setQuery(change),
    setWho,
    clear: () => void setQuery(noFilter),
  };
}

export type AuditUrlState = ReturnType<typeof useAuditUrlState>;
