import { useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';
import { metricsPollMs, type MetricsOptions } from './metrics';
import { useRefreshEvery } from './refresh';

const pollMinMs = 15_000;
const pendingPollMs = 3_000;

/** A range that has ended is loaded again until its last requests are summarized. */
export function useLoad(cluster: string, { range, from, to }: MetricsOptions) {
  const query = { range, from: from ?? undefined, to: to ?? undefined };
  const everyMs = useRefreshEvery(Math.max(pollMinMs, metricsPollMs[range]));
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/load', { cluster, query }),
    staleTime: 0,
    refetchInterval: ({ state }) => (to === null ? everyMs : state.data?.isPending === true && pendingPollMs),
  });
}
