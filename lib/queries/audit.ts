import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import type { AuditLineView } from '@/lib/api/audit';
import { api, apiKey } from './api';
import type { RouteQuery } from './routes';

export type AuditFilters = Pick<
  RouteQuery<'GET audit'>,
  'who' | 'act' | 'cluster' | 'path' | 'result' | 'text' | 'from'
>;

const pageLines = 100;

/** Loads the audit log page by page, newest first. */
export function useAudit(filters: AuditFilters) {
  return useInfiniteQuery({
    queryKey: apiKey('GET audit', { query: filters }),
    queryFn: async ({ pageParam, signal }) => {
      const query = { ...filters, before: pageParam ?? undefined, limit: pageLines, format: 'json' } as const;
      const { lines } = await api('GET audit', { query, signal });
      return [...lines].reverse();
    },
    initialPageParam: null as string | null,
    getNextPageParam: (page: AuditLineView[]) => (page.length < pageLines ? null : (page.at(-1)?.id ?? null)),
    placeholderData: keepPreviousData,
  });
}
