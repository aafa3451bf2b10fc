import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { isApiError } from '@/lib/api/errors';
import type { RecoveryBuildRequest } from '@/lib/api/recovery-builds';
import { api, apiQuery, apiUrl } from './api';
import { pollBackoffMs } from './poll-backoff';

const spanPollMs = 5_000;
const buildPollMs = 1_000;
/** The console removes an archive that nobody asks about. */
const readyPollMs = 30_000;

const spanQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/recovery/span', { cluster });

export function useRecoverySpan(cluster: string, enabled = true) {
  return useQuery({
    enabled,
    ...spanQuery(cluster),
    staleTime: 0,
    refetchInterval: spanPollMs,
  });
}

export function useSetRetention(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: { readonly hours: number; readonly bytes: number }) =>
      api('PUT clusters/[cluster]/recovery-retention', { cluster, body }),
    onSuccess: (span) => client.setQueryData(spanQuery(cluster).queryKey, span),
  });
}

export const buildFileUrl = (cluster: string, id: string): string =>
  apiUrl('GET clusters/[cluster]/recovery-builds/[id]/file', { cluster, id });

interface OwnBuild {
  isWanted: boolean;
  url: string | null;
}

/** Errors are ignored, because the build expires anyway. `keepalive` lets the request outlive the page. */
async function drop(own: OwnBuild): Promise<void> {
  const { url } = own;
  own.url = null;
  if (url !== null) await fetch(url, { method: 'DELETE', keepalive: true }).catch(() => undefined);
}

/** Starts and follows a build of data folders. It is removed when the user leaves, unless `keep` was called. */
export function useRecoveryBuild(cluster: string) {
  const own = useRef<OwnBuild>({ isWanted: true, url: null });
  const dropped = useRef<Promise<void> | null>(null);
  useEffect(() => {
    const { current } = own;
    const leave = (): void => void drop(current);
    current.isWanted = true;
    addEventListener('pagehide', leave);
    return () => {
      removeEventListener('pagehide', leave);
      current.isWanted = false;
      leave();
    };
  }, []);
  const start = useMutation({
    mutationFn: async (body: RecoveryBuildRequest) => {
      await dropped.current;
      const build = await api('POST clusters/[cluster]/recovery-builds', { cluster, body });
      own.current.url = apiUrl('DELETE clusters/[cluster]/recovery-builds/[id]', { cluster, id: build.id });
      if (!own.current.isWanted) void drop(own.current);
      return build;
    },
  });
  const id = start.data?.id;
  const followed = useQuery({
    ...apiQuery('GET clusters/[cluster]/recovery-builds/[id]', id === undefined ? null : { cluster, id }),
    refetchIntervalInBackground: true,
    refetchInterval: ({ state }) => {
      if (state.data?.state === 'failed' || isApiError(state.error, 'UNKNOWN_JOB')) return false;
      return state.data?.state === 'ready' ? readyPollMs : pollBackoffMs(buildPollMs, state);
    },
  });
  return {
    build: followed.data ?? start.data ?? null,
    error: start.error ?? followed.error,
    isStarting: start.isPending,
    start: start.mutate,
    reset(): void {
      dropped.current = drop(own.current);
      start.reset();
    },
    /** The browser may not have asked for the file yet when the dialog closes. */
    keep: (): void => void (own.current.url = null),
  };
}
