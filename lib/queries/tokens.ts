import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { NewTokenRequest } from '@/lib/api/tokens';
import { api, apiQuery, invalidate } from './api';

const tokensQuery = apiQuery('GET tokens', {});

export const useTokens = () => useQuery(tokensQuery);

export function useNewToken() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: NewTokenRequest) => api('POST tokens', { body }),
    onSuccess: () => invalidate(client, ['GET tokens']),
  });
}

export function useTokenRemoval() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (id: string) => api('DELETE tokens/[id]', { id }),
    onSuccess: (tokens) => client.setQueryData(tokensQuery.queryKey, tokens),
  });
}
