import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { api, apiQuery, invalidate } from './api';
import { forgetReads, refetchClusters } from './settings';

/** The launcher waits five minutes for servers that load a large tree. */
const switchTimeoutMs = 320_000;
const switchingPollMs = 1_000;
/** Members that hang delay the comparison of their answers. */
const searchTimeoutMs = 45_000;

/** Searches again when the user returns to the window, who may have started ZooKeeper meanwhile. It never polls. */
export function useLocalEnsembles() {
  const query = useQuery({
    queryKey: apiQuery('GET settings/local-ensembles', {}).queryKey,
    queryFn: ({ signal }) => api('GET settings/local-ensembles', { signal, timeoutMs: searchTimeoutMs }),
    gcTime: 0,
  });
  const { refetch } = query;
  useEffect(() => {
    const search = (): void => void refetch({ cancelRefetch: false });
    window.addEventListener('focus', search);
    return () => window.removeEventListener('focus', search);
  }, [refetch]);
  return query;
}

export const useBundled = (enabled = true) =>
  useQuery({
    ...apiQuery('GET settings/bundled', {}),
    enabled,
    refetchOnMount: 'always',
    refetchInterval: ({ state }) =>
      /^(starting|stopping)$/.test(state.data?.bundled?.state ?? '') ? switchingPollMs : false,
  });

export function useBundledSwitch(action: 'start' | 'stop') {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api(`POST settings/bundled/${action}`, { timeoutMs: switchTimeoutMs }),
    onSettled(reply) {
      if (reply?.bundled) forgetReads(client, reply.bundled.cluster);
      return Promise.all([invalidate(client, ['GET settings/bundled']), refetchClusters(client)]);
    },
  });
}
