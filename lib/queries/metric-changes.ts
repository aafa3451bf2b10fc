import { useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';
import { metricsPollMs, type MetricsOptions } from './metrics';
import { useRefreshEvery } from './refresh';

const pollMinMs = 15_000;

export function useMetricChanges(cluster: string, { range, from, to }: MetricsOptions) {
  const query = { range, from: from ?? undefined, to: to ?? undefined };
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/metric-changes', { cluster, query }),
    staleTime: 0,
    refetchInterval: useRefreshEvery(to === null && Math.max(pollMinMs, metricsPollMs[range])),
  });
}
