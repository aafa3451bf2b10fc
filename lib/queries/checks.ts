import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Check, CheckResult, ChecksResponse, CheckView } from '@/lib/api/checks';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** Queries for a cluster's checks. The server localizes their findings, so the locale is part of each key. */

/** The delay before a preview. */
const debounceMs = 400;

export function useChecks(cluster: string, locale: string) {
  return useQuery({
    queryKey: ['checks', cluster, locale],
    queryFn: ({ signal }) => request<ChecksResponse>(apiPaths.of(cluster, 'checks'), { signal }),
    refetchInterval: 3_000,
  });
}

export function useCheckPreview(cluster: string, check: Check | null, locale: string) {
  const body = check && { name: 'preview', path: check.path, expect: check.expect };
  return useQuery({
    queryKey: ['checkPreview', cluster, body, locale],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, debounceMs));
      signal.throwIfAborted();
      return request<CheckResult>(apiPaths.of(cluster, 'checks/preview'), { method: 'POST', body });
    },
    enabled: body !== null,
    gcTime: 0,
    retry: false,
  });
}

/** Adds (no `id`), updates, or removes (no `check`) a check. */
export function useCheckChange(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, check }: { readonly id?: string; readonly check?: Check }) =>
      request<CheckView>(apiPaths.of(cluster, id === undefined ? 'checks' : `checks/${id}`), {
        method: id === undefined ? 'POST' : check === undefined ? 'DELETE' : 'PUT',
        body: check,
      }),
    onSettled: () => client.invalidateQueries({ queryKey: ['checks', cluster] }),
  });
}
