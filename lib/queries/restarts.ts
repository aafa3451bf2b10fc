import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { RestartOptions } from '@/lib/api/restarts';
import { api, apiQuery, invalidate } from './api';

/** The server localizes the texts of rolling restarts, so the locale is part of each key. */

export function useNewestRestart(cluster: string, locale: string, enabled: boolean) {
  return useQuery({
    enabled,
    ...apiQuery('GET clusters/[cluster]/restarts', { cluster }, locale),
    select: ({ restarts }) => restarts[0] ?? null,
    refetchInterval: ({ state }) => (state.data?.restarts[0]?.state === 'running' ? 1_000 : 5_000),
  });
}

export function useRestartPreview(cluster: string, locale: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/restarts/plan', { cluster }, locale),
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
      if (action.act === 'run') {
        const { id, options: body, reason } = action;
        return id === null
          ? api('POST clusters/[cluster]/restarts', { cluster, body, reason })
          : api('POST clusters/[cluster]/restarts/[id]', { cluster, id, body, reason });
      }
      const { id } = action;
      return action.act === 'stop'
        ? api('DELETE clusters/[cluster]/restarts/[id]', { cluster, id })
        : api('POST clusters/[cluster]/restarts/[id]/close', { cluster, id });
    },
    onSettled: () => {
      // The top bar and the member table show the progress too.
      void invalidate(client, ['GET clusters']);
      void invalidate(client, ['GET clusters/[cluster]/overview'], { cluster });
      return invalidate(client, ['GET clusters/[cluster]/restarts'], { cluster });
    },
  });
}
