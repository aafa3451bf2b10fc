import { useQuery } from '@tanstack/react-query';
import type { CommandRequest } from '@/lib/api/commands';
import { api, apiKey } from './api';
import type { WithReason } from './znodes';

/**
 * Runs a four-letter command on a member. The result is cached for the life of the tab and never refetched
 * automatically. With `auto` it runs on first use, otherwise only on `refetch`.
 */
export function useCommand(cluster: string, { reason, ...body }: CommandRequest & WithReason, auto: boolean) {
  return useQuery({
    queryKey: [...apiKey('POST clusters/[cluster]/commands', { cluster }), body.member, body.word],
    queryFn: ({ signal }) => api('POST clusters/[cluster]/commands', { cluster, body, signal, reason }),
    enabled: auto,
    retry: false,
    retryOnMount: false,
    staleTime: Infinity,
    gcTime: Infinity,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}
