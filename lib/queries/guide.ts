import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { SceneId } from '@/lib/api/scenes';
import { api, apiQuery } from './api';

const playingPollMs = 500;
/** The available scenes depend on the state of the sample. */
const idlePollMs = 5_000;
const guideQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/guide', { cluster });

export function useGuide(cluster: string) {
  return useQuery({
    ...guideQuery(cluster),
    refetchInterval: ({ state }) => (state.data?.run?.state === 'running' ? playingPollMs : idlePollMs),
  });
}

const reason = 'guided scene';

/** Plays a scene, continues one that waits for the user (`cue`), or ends it. */
export function usePlay(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (what: { readonly play: SceneId } | 'cue' | 'end') => {
      if (what === 'cue') return api('PUT clusters/[cluster]/guide', { cluster, reason });
      if (what === 'end') return api('DELETE clusters/[cluster]/guide', { cluster, reason });
      return api('POST clusters/[cluster]/guide', { cluster, body: { scene: what.play }, reason });
    },
    onSuccess: (guide) => client.setQueryData(guideQuery(cluster).queryKey, guide),
  });
}
