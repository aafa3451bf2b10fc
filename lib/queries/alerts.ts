import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { api, apiQuery, invalidate } from './api';
import { usePolling } from './refresh';

const alertsPollMs = 5_000;

export function useAlerts(cluster: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/alerts', { cluster }),
    ...usePolling(alertsPollMs),
  });
}

export function useTestAlert(cluster: string, target: string) {
  const client = useQueryClient();

  return useMutation({
    mutationFn: () => api('POST clusters/[cluster]/alert-targets/[id]/test', { cluster, id: target }),
    onSettled: () => invalidate(client, ['GET clusters/[cluster]/alerts'], { cluster }),
  });
}
