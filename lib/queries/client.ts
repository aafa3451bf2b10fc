import { MutationCache, QueryCache, QueryClient } from '@tanstack/react-query';
import { ApiError } from '@/lib/api/errors';
import { reportFailedLoad } from '@/lib/base/failed-loads';
import { ConsoleUnreachableError } from './fetcher';

const retriesMax = 2;

/** Retries only timeouts and network failures. Other errors would not change on a retry. */
export function mayRetry(failures: number, error: Error): boolean {
  if (failures >= retriesMax) return false;
  if (error instanceof ApiError) return error.code === 'TIMEOUT';
  return error instanceof ConsoleUnreachableError;
}

/** Data stays on screen during a refetch. Hidden tabs do not poll, and refetch stale data when they become visible. */
export function newQueryClient(): QueryClient {
  const client: QueryClient = new QueryClient({
    queryCache: new QueryCache({
      onError: (error, { queryKey }) =>
        void reportFailedLoad(error, () => void client.refetchQueries({ queryKey, exact: true })),
    }),
    // Only the user may repeat a change.
    mutationCache: new MutationCache({ onError: (error) => void reportFailedLoad(error) }),
    defaultOptions: {
      queries: {
        retry: mayRetry,
        staleTime: 4_000,
        gcTime: 5 * 60_000,
        refetchIntervalInBackground: false,
        networkMode: 'always',
      },
      mutations: { retry: false, networkMode: 'always' },
    },
  });
  return client;
}
