import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiKey, apiQuery } from './api';
import { useRefreshEvery } from './refresh';

const pollMs = 30_000;
/** These requests read every stored row, in steps. */
const timeoutMs = 15 * 60_000;

export const useStorage = () =>
  useQuery({
    refetchOnMount: 'always',
    refetchInterval: useRefreshEvery(pollMs),
    ...apiQuery('GET settings/storage', {}),
  });

const clustersKey = apiQuery('GET settings/storage/clusters', {}).queryKey;

export const useClusterStorage = () =>
  useQuery({
    refetchOnMount: 'always',
    queryKey: clustersKey,
    queryFn: ({ signal }) => api('GET settings/storage/clusters', { signal, timeoutMs }),
  });

export function useStoredDataDeletion() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (key: string) =>
      api('POST settings/storage/deletions', { body: { key, confirm: key }, timeoutMs }),
    onSuccess(rest) {
      client.setQueryData(clustersKey, rest);
      void client.invalidateQueries({ queryKey: apiKey('GET settings/storage') });
    },
  });
}
