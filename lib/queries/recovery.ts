import { useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';

export function useRecovery(cluster: string) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/recovery', { cluster }),
    refetchInterval: ({ state }) => (state.data?.situation === 'healthy' ? 3_000 : 1_500),
  });
}
