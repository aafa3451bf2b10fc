import { useQuery } from '@tanstack/react-query';
import { refreshEvery, type RefreshChoice } from '@/lib/base/refresh';
import { apiQuery } from './api';

const consolePollMs = 5_000;

export function useConsoleReport(cluster: string, refresh: RefreshChoice) {
  return useQuery({
    ...apiQuery('GET console', { query: { cluster } }),
    refetchInterval: refreshEvery(refresh, consolePollMs),
    refetchOnWindowFocus: refresh !== 'off',
  });
}
