import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { RecorderRequest, RecorderState, RecorderView } from '@/lib/api/recorder';
import { api, apiQuery, invalidate } from './api';

const transitionPollMs = 1_000;
const stablePollMs = 15_000;

const stableStates: ReadonlySet<RecorderState> = new Set<RecorderState>(['off', 'level', 'paused']);

const recorderQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/recorder', { cluster });

export function useRecorder(cluster: string) {
  return useQuery({
    ...recorderQuery(cluster),
    refetchInterval: ({ state }) =>
      state.data === undefined || stableStates.has(state.data.state) ? stablePollMs : transitionPollMs,
  });
}

export function useSetRecorder(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: RecorderRequest) => api('PUT clusters/[cluster]/recorder', { cluster, body }),
    onSuccess: (view) => {
      client.setQueryData(recorderQuery(cluster).queryKey, view);
      void invalidate(client, ['GET clusters/[cluster]/changes'], { cluster });
    },
  });
}

/** Whether the recorder supplies other clients' changes, so that the page needs no watches for them. */
export const isRecorderActive = ({ state, fault }: RecorderView): boolean =>
  state !== 'off' && state !== 'failed' && !(state === 'waiting' && fault !== null);
