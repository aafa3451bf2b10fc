import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { RecorderRequest, RecorderState, RecorderView } from '@/lib/api/recorder';
import { request } from './fetcher';
import { apiPaths } from './paths';

const transitionPollMs = 1_000;
const stablePollMs = 15_000;

const stableStates: ReadonlySet<RecorderState> = new Set<RecorderState>(['off', 'level', 'paused']);

const recorderKey = (cluster: string) => ['recorder', cluster] as const;

export function useRecorder(cluster: string) {
  return useQuery({
    queryKey: recorderKey(cluster),
    queryFn: ({ signal }) => request<RecorderView>(apiPaths.of(cluster, 'recorder'), { signal }),
    refetchInterval: ({ state }) =>
      state.data === undefined || stableStates.has(state.data.state) ? stablePollMs : transitionPollMs,
  });
}

export function useSetRecorder(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: RecorderRequest) =>
      request<RecorderView>(apiPaths.of(cluster, 'recorder'), { method: 'PUT', body }),
    onSuccess: (view) => {
      client.setQueryData(recorderKey(cluster), view);
      void client.invalidateQueries({ queryKey: ['changes', cluster] });
    },
  });
}

/** Whether the recorder supplies other clients' changes, so that the page needs no watches for them. */
export const isRecorderActive = ({ state, fault }: RecorderView): boolean =>
  state !== 'off' && state !== 'failed' && !(state === 'waiting' && fault !== null);
