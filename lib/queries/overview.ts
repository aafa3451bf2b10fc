import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { Silence } from '@/lib/api/problems';
import { api, apiQuery, invalidate } from './api';
import { usePolling } from './refresh';

const overviewPollMs = 5_000;

export function useOverview(cluster: string, { isPolled = true } = {}) {
  const polling = usePolling(overviewPollMs);
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/overview', { cluster }),
    ...(isPolled ? polling : { refetchOnWindowFocus: false }),
  });
}

/** Removes the sample tree, and on the bundled ensemble also its clients. Then refetches all queries. */
export function useRemoveSample(cluster: string, bundled: boolean) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: () =>
      api(bundled ? 'DELETE clusters/[cluster]/living' : 'DELETE clusters/[cluster]/sample', {
        cluster,
        reason: 'remove the sample',
      }),
    onSettled: () => client.invalidateQueries(),
  });
}

/** Silences a problem's alerts for a while, and refetches the pages that show it. */
export function useSilence(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: Silence) => api('POST clusters/[cluster]/silences', { cluster, body }),
    onSettled: () =>
      invalidate(client, ['GET clusters/[cluster]/overview', 'GET clusters/[cluster]/alerts'], { cluster }),
  });
}

/** Acknowledges the loss of data at this time as intended. Null undoes that. */
export function useAcknowledgeLoss(cluster: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (lossAt: number | null) =>
      lossAt === null
        ? api('DELETE clusters/[cluster]/acknowledged-loss', { cluster })
        : api('PUT clusters/[cluster]/acknowledged-loss', { cluster, body: { lossAt } }),
    onSettled: () =>
      invalidate(client, ['GET clusters/[cluster]/overview', 'GET clusters/[cluster]/alerts'], { cluster }),
  });
}
