import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import { ApiError } from '@/lib/api/errors';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { retryOnConnectionLoss } from '@/lib/data/subtree/retry';
import { walkTree, type TreeReader, type WalkedZnode, type TreeWalkOptions } from '@/lib/data/subtree/walk';
import { clusterSession } from './sessions';
import { loadWatchOf } from './load-watch';
import { knownRequestLimit } from './request-limit';
import { pacesOf } from './paces';
import { requireCurrent } from './require-current';

/** Tree walks share the cluster's rate limit and survive a lost connection. They run only on request. */

export interface WalkOptions {
  /** The walk fails if the tree has more znodes. */
  readonly nodesMax?: number;
  readonly wants: Pick<TreeWalkOptions, 'acl' | 'data'>;
  readonly cancelled: () => boolean;
  /** Called with the znodes of each batch, in order. */
  readonly visit: (nodes: readonly WalkedZnode[]) => void | Promise<void>;
  /** Returns true for a znode to skip together with its descendants. */
  readonly skip?: (path: string) => boolean;
  /** The user's visibility. Without it, everything is read. */
  readonly sight?: Visibility;
  readonly isMasked?: TreeWalkOptions['isMasked'];
}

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
    load: loadWatchOf(cluster),
    juteMaxBuffer: cluster.juteMaxBuffer ?? knownRequestLimit(cluster.id),
  };
}

export function tooManyZnodesError(path: string, limit: number): ApiError {
  return new ApiError(
    'TOO_MANY',
    `There are more than ${limit} znodes below ${path}; choose a smaller subtree.`,
    {
      path,
      limit,
    },
  );
}

/** Walks the roots and their descendants. Missing roots are skipped. */
export async function walk(
  cluster: ClusterSettings,
  roots: readonly string[],
  { nodesMax = Infinity, cancelled, visit, wants, skip, sight, isMasked }: WalkOptions,
): Promise<number> {
  let seen = 0;
  let known = roots.length;
  const reader = treeReader(cluster, cancelled);
  const expect = (path: string, children: number): void => {
    if (known + children > nodesMax) throw tooManyZnodesError(path, nodesMax);
  };
  for await (const nodes of walkTree(reader, roots, { ...wants, skip, sight, isMasked, expect })) {
    seen += nodes.length;
    for (const { stat } of nodes) known += stat?.numChildren ?? 0;
    if (known > nodesMax) throw tooManyZnodesError(roots[0] ?? '/', nodesMax);
    await visit(nodes);
    if (cancelled()) break;
  }
  return seen;
}
