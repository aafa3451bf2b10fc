import { useQuery } from '@tanstack/react-query';
import { apiQuery } from './api';
import { useRun } from './run';

const scanPollMaxMs = 1_000;

/** Returns all locks from the last read of the sessions, which `useReadSessions` refreshes. */
export function useLockList(cluster: string, enabled: boolean) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/lock-list', { cluster }),
    enabled,
    refetchOnWindowFocus: false,
  });
}

/** Returns the holder and the queue below one znode. It is not polled. */
export function useLocks(cluster: string, path: string | null) {
  return useQuery({
    ...apiQuery('GET clusters/[cluster]/locks', path === null ? null : { cluster, query: { path } }),
    refetchOnWindowFocus: false,
  });
}

export const useLockScan = (cluster: string, id: string | null) =>
  useRun('clusters/[cluster]/lock-scans', cluster, id, { pollMaxMs: scanPollMaxMs });
