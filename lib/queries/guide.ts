import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { GuideResponse } from '@/lib/api/guide';
import type { SceneId } from '@/lib/base/scenes';
import { request } from './fetcher';
import { apiPaths } from './paths';

const playingPollMs = 500;
/** The available scenes depend on the state of the sample. */
const idlePollMs = 5_000;
const keyOf = (cluster: string) => ['guide', cluster] as const;

export function useGuide(cluster: string) {
  return useQuery({
    queryKey: keyOf(cluster),
    queryFn: ({ signal }) => request<GuideResponse>(apiPaths.of(cluster, 'guide'), { signal }),
    refetchInterval: ({ state }) => (state.data?.run?.state === 'running' ? playingPollMs : idlePollMs),
  });
}

const methods = { play: 'POST', cue: 'PUT', end: 'DELETE' } as const;

/** Plays a scene, continues one that waits for the user (`cue`), or ends it. */
export function usePlay(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (what: { readonly play: SceneId } | 'cue' | 'end') =>
      request<GuideResponse>(apiPaths.of(cluster, 'guide'), {
        method: methods[typeof what === 'string' ? what : 'play'],
        body: typeof what === 'string' ? undefined : { scene: what.play },
        reason: 'guided scene',
      }),
    onSuccess: (guide) => client.setQueryData(keyOf(cluster), guide),
  });
}
