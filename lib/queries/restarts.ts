import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { RestartOptions, RestartPreview, RestartsResponse } from '@/lib/api/restarts';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** The server localizes the texts of rolling restarts, so the locale is part of each key. */

export function useNewestRestart(cluster: string, locale: string, enabled: boolean) {
  return useQuery({
    enabled,
    queryKey: ['restarts', cluster, locale],
    queryFn: async ({ signal }) =>
      (await request<RestartsResponse>(apiPaths.of(cluster, 'restarts'), { signal })).restarts[0] ?? null,
    refetchInterval: ({ state }) => (state.data?.state === 'running' ? 1_000 : 5_000),
  });
}

export function useRestartPreview(cluster: string, locale: string) {
  return useQuery({
    queryKey: ['restartPreview', cluster, locale],
    queryFn: ({ signal }) => request<RestartPreview>(apiPaths.of(cluster, 'restarts/plan'), { signal }),
    gcTime: 0,
  });
}

type RestartAction =
  /** An `id` resumes that plan. */
  | {
      readonly act: 'run';
      readonly id: string | null;
      readonly options: RestartOptions;
      readonly reason: string;
    }
  | { readonly act: 'stop' | 'close'; readonly id: string };

export function useRestartAction(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (action: RestartAction) => {
      const url = apiPaths.of(cluster, action.id === null ? 'restarts' : `restarts/${action.id}`);
      if (action.act === 'run')
        return request(url, { method: 'POST', body: action.options, reason: action.reason });
      return action.act === 'stop'
        ? request(url, { method: 'DELETE' })
        : request(`${url}/close`, { method: 'POST' });
    },
    onSettled: () => {
      // The top bar and the member table show the progress too.
      void client.invalidateQueries({ queryKey: ['clusters'] });
      void client.invalidateQueries({ queryKey: ['overview', cluster] });
      return client.invalidateQueries({ queryKey: ['restarts', cluster] });
    },
  });
}
