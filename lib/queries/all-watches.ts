import {
  useMutation,
  useQuery,
  useQueryClient,
  type UseMutationResult,
  type UseQueryResult,
} from '@tanstack/react-query';
import type { AllWatchesResponse, OwnedWatch } from '@/lib/api/all-watches';
import { api, apiQuery, invalidate } from './api';

const route = 'GET settings/watches/[id]';

export const useAllWatches = (cluster: string): UseQueryResult<AllWatchesResponse> =>
  useQuery({ ...apiQuery(route, { id: cluster }), staleTime: 0 });

export function useWatchEnding(cluster: string): UseMutationResult<AllWatchesResponse, Error, OwnedWatch> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ owner, path }: OwnedWatch) =>
      api('DELETE settings/watches/[id]', { id: cluster, query: { owner, path } }),
    onSettled: () => invalidate(client, [route]),
  });
}
