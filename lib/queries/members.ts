import { keepPreviousData, queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { KerberosResponse } from '@/lib/api/kerberos';
import type { MembersResponse, RestartResponse } from '@/lib/api/members';
import { request } from './fetcher';
import { apiPaths } from './paths';

/** The last result of reading the members. Only `useReadMembers` queries the members themselves. */

const membersQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['ensemble', cluster],
    queryFn: ({ signal }) => request<MembersResponse>(apiPaths.of(cluster, 'ensemble'), { signal }),
  });

export function useMembers(cluster: string, enabled: boolean) {
  return useQuery({ ...membersQuery(cluster), enabled });
}

export function useReadMembers(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () =>
      request<MembersResponse>(apiPaths.of(cluster, 'ensemble'), { method: 'POST', body: {} }),
    onSuccess: (response) => client.setQueryData(membersQuery(cluster).queryKey, response),
  });
}

/** Tests Kerberos with a new login at each member. */
export function useKerberosTest(cluster: string) {
  return useMutation({
    mutationFn: () =>
      request<KerberosResponse>(apiPaths.of(cluster, 'kerberos'), { method: 'POST', body: {} }),
  });
}

const restartPollMs = 3_000;

/** Polls the restart order, which follows the latest probes. `since` is when the user began restarting. */
export function useRestartOrder(cluster: string, since: number) {
  return useQuery({
    queryKey: ['restart', cluster, since],
    queryFn: ({ signal }) =>
      request<RestartResponse>(apiPaths.of(cluster, 'ensemble/restart', { since }), {
        signal,
      }),
    refetchInterval: restartPollMs,
    placeholderData: keepPreviousData,
  });
}
