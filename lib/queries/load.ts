import { useQuery } from '@tanstack/react-query';
import { refreshEvery } from '@/lib/base/refresh';
import { apiQuery } from './api';
import { metricsPollMs, type MetricsOptions } from './metrics';

const pollMinMs = 15_000;
const pendingPollMs = 3_000;

/** A range that has ended is loaded again until its last requests are summarized. */
export function useLoad(cluster: string, { range, from, to, refresh }: MetricsOptions) {
  const query = { range, from: from ?? undefined, to: to ?? undefined };
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/load', { cluster, query }),
    staleTime: 0,
    refetchInterval: ({ state }) =>
      to === null
        ? refreshEvery(refresh, Math.max(pollMinMs, metricsPollMs[range]))
        : state.data?.isPending === true && pendingPollMs,
  });
}
