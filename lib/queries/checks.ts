import { skipToken, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Check } from '@/lib/api/checks';
import { api, apiKey, apiQuery, invalidate } from './api';
import { pause } from './pause';
import { useRefreshEvery } from './refresh';

/** Queries for a cluster's checks. The server localizes their findings, so the locale is part of each key. */

/** The delay before a preview. */
const debounceMs = 400;

export const checksQuery = (cluster: string, locale: string) =>
  apiQuery('GET clusters/[cluster]/checks', { cluster }, locale);

export function useChecks(cluster: string, locale: string) {
  return useQuery({
    ...checksQuery(cluster, locale),
    refetchInterval: useRefreshEvery(3_000),
  });
}

export function useCheckPreview(cluster: string, check: Check | null, locale: string) {
  const body = check && { name: 'preview', path: check.path, expect: check.expect };
  return useQuery({
    queryKey: [...apiKey('POST clusters/[cluster]/checks/preview', { cluster }), body, locale],
    queryFn:
      body === null
        ? skipToken
        : async ({ signal }) => {
            await pause(debounceMs);
            signal.throwIfAborted();
            return api('POST clusters/[cluster]/checks/preview', { cluster, body });
          },
    gcTime: 0,
    retry: false,
  });
}

type CheckChange =
  | { readonly id?: string; readonly check: Check }
  | { readonly id: string; readonly check?: undefined };

/** Adds (no `id`), updates, or removes (no `check`) a check. */
export function useCheckChange(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, check }: CheckChange) => {
      if (check === undefined) return api('DELETE clusters/[cluster]/checks/[id]', { cluster, id });
      if (id === undefined) return api('POST clusters/[cluster]/checks', { cluster, body: check });
      return api('PUT clusters/[cluster]/checks/[id]', { cluster, id, body: check });
    },
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/checks'], { cluster }),
  });
}
