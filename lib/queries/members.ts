import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery } from './api';

/** The last result of reading the members. Only `useReadMembers` queries the members themselves. */

const membersQuery = (cluster: string) => apiQuery('GET clusters/[cluster]/ensemble', { cluster });

export function useMembers(cluster: string, enabled: boolean) {
  return useQuery({ ...membersQuery(cluster), enabled });
}

export function useReadMembers(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/ensemble', { cluster }),
    onSuccess: (response) => client.setQueryData(membersQuery(cluster).queryKey, response),
  });
}

/** Tests Kerberos with a new login at each member. */
export function useKerberosTest(cluster: string) {
  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/kerberos', { cluster }),
  });
}

const restartPollMs = 3_000;

/** Polls the restart order, which follows the latest probes. `since` is when the user began restarting. */
export function useRestartOrder(cluster: string, since: number) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/ensemble/restart', { cluster, query: { since } }),
    refetchInterval: restartPollMs,
    placeholderData: keepPreviousData,
  });
}
