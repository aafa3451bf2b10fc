import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import type { AuditLineView, AuditPage } from '@/lib/api/audit';
import { request } from './fetcher';
import { apiPaths } from './paths';

export type AuditFilters = Readonly<
  Record<'who' | 'act' | 'cluster' | 'path' | 'result' | 'text' | 'from', string | undefined>
>;

const pageLines = 100;

/** Loads the audit log page by page, newest first. */
export function useAudit(filters: AuditFilters) {
  return useInfiniteQuery({
    queryKey: ['audit', filters],
    queryFn: async ({ pageParam, signal }) => {
      const query = { ...filters, before: pageParam ?? undefined, limit: pageLines, format: 'json' };
      const { lines } = await request<AuditPage>(apiPaths.audit(query), { signal });
      return [...lines].reverse();
    },
    initialPageParam: null as string | null,
    getNextPageParam: (page: AuditLineView[]) => (page.length < pageLines ? null : (page.at(-1)?.id ?? null)),
    placeholderData: keepPreviousData,
  });
}
