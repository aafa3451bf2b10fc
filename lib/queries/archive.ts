import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery } from './api';

const statusQuery = apiQuery('GET settings/archive', {});

export const useArchiveStatus = () =>
  useQuery({
    ...statusQuery,
    refetchOnMount: 'always',
    refetchInterval: ({ state }) => (state.data?.isSaving === true ? 1_000 : 15_000),
  });

export function useArchiveSave() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST settings/archive'),
    onSuccess: (status) => client.setQueryData(statusQuery.queryKey, status),
  });
}

/** Every page depends on whether the console is read-only. */
export function useTakeover(onDone: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST settings/archive/takeover'),
    onSuccess: (status) => {
      client.setQueryData(statusQuery.queryKey, status);
      void client.invalidateQueries();
      onDone();
    },
  });
}
