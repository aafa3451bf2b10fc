import { useQuery } from '@tanstack/react-query';
import type { CommandRequest, CommandResponse } from '@/lib/api/commands';
import { request } from './fetcher';
import type { WithReason } from './znodes';
import { apiPaths } from './paths';

/**
 * Runs a four-letter command on a member. The result is cached for the life of the tab and never refetched
 * automatically. With `auto` it runs on first use, otherwise only on `refetch`.
 */
export function useCommand(cluster: string, { reason, ...body }: CommandRequest & WithReason, auto: boolean) {
  return useQuery({
    queryKey: ['command', cluster, body.member, body.word],
    queryFn: ({ signal }) =>
      request<CommandResponse>(apiPaths.commands(cluster), { method: 'POST', body, signal, reason }),
    enabled: auto,
    retry: false,
    retryOnMount: false,
    staleTime: Infinity,
    gcTime: Infinity,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}
