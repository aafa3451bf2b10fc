import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { refreshEvery, type RefreshChoice } from '@/lib/base/refresh';
import { api, apiQuery, invalidate } from './api';

const alertsPollMs = 5_000;

export function useAlerts(cluster: string, refresh: RefreshChoice) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/alerts', { cluster }),
    refetchInterval: refreshEvery(refresh, alertsPollMs),
    refetchOnWindowFocus: refresh !== 'off',
  });
}

export function useTestAlert(cluster: string, target: string) {
  const client = useQueryClient();

  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/alert-targets/[id]/test', { cluster, id: target }),
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/alerts'], { cluster }),
  });
}
