import { skipToken, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SizesView } from '@/lib/api/sizes';
import { request } from './fetcher';
import { pollBackoffMs } from './poll-backoff';
import { apiPaths, pagePaths } from './paths';

/** The server measures subtree sizes on request. The last result for a path is cached while the page is open. */

const pollMaxMs = 500;

export function useSizes(cluster: string, path: string) {
  const client = useQueryClient();
  const idKey = ['sizesOf', cluster, path] as const;
  const { data: id } = useQuery<string>({ queryKey: idKey, queryFn: skipToken, staleTime: Infinity });
  const start = useMutation({
    mutationFn: () => request<SizesView>(apiPaths.of(cluster, 'sizes'), { method: 'POST', body: { path } }),
    onSuccess: (view) => client.setQueryData(idKey, view.id),
  });
  const { data: view } = useQuery({
    queryKey: ['sizes', cluster, id],
    queryFn: ({ signal }) => request<SizesView>(apiPaths.of(cluster, `sizes/${id ?? ''}`), { signal }),
    enabled: id !== undefined,
    staleTime: ({ state }) => (state.data?.state === 'running' ? 0 : Infinity),
    refetchInterval: ({ state }) => state.data?.state === 'running' && pollBackoffMs(pollMaxMs, state),
  });
  const stop = useMutation({
    mutationFn: (running: string) =>
      request<SizesView>(apiPaths.of(cluster, `sizes/${running}`), { method: 'DELETE' }),
  });
  return { view, start, stop, usageHref: pagePaths.usage(cluster, path) };
}
