import { useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';
import { usePolling } from './refresh';

const consolePollMs = 5_000;

export function useConsoleReport(cluster: string) {
  return useQuery({
    ...apiQuery('GET console', { query: { cluster } }),
    ...usePolling(consolePollMs),
  });
}
