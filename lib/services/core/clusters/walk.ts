import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { walkTree, type TreeReader, type WalkedZnode, type TreeWalkOptions } from '@/lib/data/subtree/walk';
import { clusterSession } from './sessions';
import { loadMonitorOf } from './load-monitor';
import { knownRequestLimit } from './request-limit';
import { pacesOf } from './paces';
import { requireCurrent } from './require-current';

/** Reads of the members share the cluster's pace, and survive a lost connection. */

/** Runs reads, and retries them if a lost connection comes back in time. */
export function withReconnectRetry<T>(
  cluster: ClusterSettings,
  cancelled: () => boolean,
  work: (client: ZooKeeperClient) => Promise<T>,
): Promise<T> {
  const session = clusterSession(cluster);
  return retryOnConnectionLoss(async () => {
    requireCurrent(cluster);
    return work(session.use());
  }, cancelled);
}

export function treeReader(cluster: ClusterSettings, cancelled: () => boolean): TreeReader {
  return {
    run: (work) => withReconnectRetry(cluster, cancelled, work),
    reads: pacesOf(cluster).scans,
    load: loadMonitorOf(cluster),
    juteMaxBuffer: cluster.juteMaxBuffer ?? knownRequestLimit(cluster.id),
  };
}

/** Reads a subtree from the members into memory. Throws if it has more than `nodesMax` znodes. */
export async function readSmallTree(
  cluster: ClusterSettings,
  path: string,
  nodesMax: number,
  wants: Pick<TreeWalkOptions, 'acl' | 'data'>,
): Promise<WalkedZnode[]> {
  let known = 1;
  const expect = (_: string, children: number): void => {
    known += children;
    if (known <= nodesMax) return;
    const message = `There are more than ${nodesMax} znodes below ${path}; choose a smaller subtree.`;
    throw new ApiError('TOO_MANY', message, { path, limit: nodesMax });
  };
  const batches: (readonly WalkedZnode[])[] = [];
  for await (const nodes of walkTree(
    treeReader(cluster, () => false),
    [path],
    { ...wants, expect },
  ))
    batches.push(nodes);
  return batches.flat();
}
