import { skipToken, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import type { AclScanView } from '@/lib/api/acl-scans';
import { apiQuery } from './api';
import { useRun } from './run';
import { jobCountKey } from './tree-keys';

/** A scan that starts by itself reads at most this many znodes from the members. A larger one needs the user's request. */
export const automaticZnodesMax = 10_000;

interface LastScan {
  readonly id: string;
  /** The state of the tree, as far as the page knew it when the scan began. */
  readonly revision: string;
  readonly isAutomatic: boolean;
}

const lastScanKey = (cluster: string, path: string) => ['aclScanOf', cluster, path] as const;
const cachedOnly = { queryFn: skipToken, staleTime: Infinity } as const;

/**
 * Scans the ACLs of a subtree, and again after a job or when `rootVersion` changes. A large result from the members is
 * kept until the user asks for a new one. A scan that the user asked for continues after they leave, and the others stop.
 */
export function useAclScan(cluster: string, path: string, rootVersion: string) {
  const client = useQueryClient();
  const { data: jobs = 0 } = useQuery<number>({ queryKey: jobCountKey(cluster), ...cachedOnly });
  const { data: last } = useQuery<LastScan>({ queryKey: lastScanKey(cluster, path), ...cachedOnly });
  const revision = `${rootVersion} ${jobs}`;
  const { query, start, stop } = useRun('clusters/[cluster]/acl-scans', cluster, last?.id ?? null, {
    keepsResult: true,
    onStart: ({ id }, body) =>
      client.setQueryData<LastScan>(lastScanKey(cluster, body.path), {
        id,
        revision,
        isAutomatic: body.limit !== undefined,
      }),
  });
  const { mutateAsync: startScan } = start;
  const { mutate: stopScan } = stop;
  // Scans start one after the other, so that the last reply is that of the newest.
  const starting = useRef<Promise<unknown>>(Promise.resolve());
  useEffect(() => {
    const viewOf = (id: string): AclScanView | undefined =>
      client.getQueryData(apiQuery('GET clusters/[cluster]/acl-scans/[id]', { cluster, id }).queryKey);
    const before = client.getQueryData<LastScan>(lastScanKey(cluster, path));
    const kept = before?.isAutomatic === false ? viewOf(before.id) : undefined;
    if (kept?.source === 'members' && (kept.state === 'running' || kept.znodes > automaticZnodesMax)) return;
    // The mutation keeps its error.
    const started = starting.current
      .then(() => startScan({ path, limit: automaticZnodesMax }))
      .catch(() => null);
    starting.current = started;
    return () =>
      void started.then((view) => {
        if (view !== null && viewOf(view.id)?.state === 'running') stopScan(view.id);
      });
  }, [client, cluster, path, revision, startScan, stopScan]);
  const isOutdated = last?.isAutomatic === false && last.revision !== revision && !start.isPending;
  return { view: query.data, error: start.error ?? query.error, isOutdated, start, stop };
}
