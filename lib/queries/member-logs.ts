import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery } from './api';

const logQuery = (cluster: string, member: string) =>
  apiQuery('GET clusters/[cluster]/logs', { cluster, query: { member } });

/** Not polled, because each read may run a command on the member's host. */
export function useMemberLog(cluster: string, member: string) {
  return useQuery(logQuery(cluster, member));
}

export function usePasteLog(cluster: string, member: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: async (text: string | Promise<string>) =>
      api('POST clusters/[cluster]/logs', { cluster, body: { member, text: await text } }),
    onSuccess: (response) => client.setQueryData(logQuery(cluster, member).queryKey, response),
  });
}
