import { skipToken, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { AclScanView } from '@/lib/api/acl-scans';
import { apiQuery } from './api';
import { useRun } from './run';

/** Members are read without asking up to this many znodes. */
export const automaticZnodesMax = 10_000;

const idKeyOf = (cluster: string, path: string) => ['aclScanOf', cluster, path] as const;

/**
 * Scans the ACLs of a subtree, and again when `revision` changes. A large result is kept until the user asks for a new
 * one. A scan that the user asked for continues after they leave, and the others stop.
 */
export function useAclScan(cluster: string, path: string, revision: string) {
  const client = useQueryClient();
  const { data: id = null } = useQuery<string>({
    queryKey: idKeyOf(cluster, path),
    queryFn: skipToken,
    staleTime: Infinity,
  });
  const { query, start, stop } = useRun('clusters/[cluster]/acl-scans', cluster, id, {
    keepsResult: true,
    onStart: (view, body) => client.setQueryData(idKeyOf(cluster, body.path), view.id),
  });
  const { mutateAsync: startScan } = start;
  const { mutate: stopScan } = stop;
  useEffect(() => {
    const idKey = idKeyOf(cluster, path);
    const cached = (run: string | null | undefined): AclScanView | undefined =>
      run
        ? client.getQueryData(
            apiQuery('GET clusters/[cluster]/acl-scans/[id]', { cluster, id: run }).queryKey,
          )
        : undefined;
    const last = cached(client.getQueryData<string | null>(idKey));
    if (last?.state === 'running' || (last?.state === 'done' && last.znodes > automaticZnodesMax)) return;
    // The mutation keeps its error.
    const started = startScan({ path, limit: automaticZnodesMax }).catch(() => null);
    return () =>
      void started.then((view) => {
        if (view === null || cached(view.id)?.state !== 'running') return;
        if (client.getQueryData(idKey) === view.id) client.setQueryData(idKey, null);
        stopScan(view.id);
      });
  }, [client, cluster, path, revision, startScan, stopScan]);
  return { view: query.data, error: start.error ?? query.error, start, stop };
}
