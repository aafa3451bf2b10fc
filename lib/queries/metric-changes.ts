import { useQuery } from '@tanstack/react-query';
import { refreshEvery } from '@/lib/base/refresh';
import { apiQuery } from './api';
import { metricsPollMs, type MetricsOptions } from './metrics';

const pollMinMs = 15_000;

export function useMetricChanges(cluster: string, { range, from, to, refresh }: MetricsOptions) {
  const query = { range, from: from ?? undefined, to: to ?? undefined };
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/metric-changes', { cluster, query }),
    staleTime: 0,
    refetchInterval: to === null && refreshEvery(refresh, Math.max(pollMinMs, metricsPollMs[range])),
  });
}
