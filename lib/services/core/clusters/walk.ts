import 'server-only';
import type { Sight } from '@/lib/access/sight';
import { ApiError } from '@/lib/api/errors';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { untilAnswered } from '@/lib/data/subtree/again';
import { walkTree, type TreeReader, type Walked, type WalkWants } from '@/lib/data/subtree/walk';
import { clusterSession } from './sessions';
import { pacesOf } from './paces';

/** Walks of a cluster's tree, which share its pace and outlast a lost connection. Nothing is walked unasked. */

export interface WalkOptions {
  /** Beyond so many the walk is refused. */
  readonly nodesMax?: number;
  readonly wants: Pick<WalkWants, 'acl' | 'data'>;
  readonly cancelled: () => boolean;
  /** Called with the znodes of each batch, in order. */
  readonly visit: (nodes: readonly Walked[]) => void | Promise<void>;
  /** What is left out together with all below it. */
  readonly skip?: (path: string) => boolean;
  /** Of whom it reads for; without it all is read. */
  readonly sight?: Sight;
  readonly isMasked?: WalkWants['isMasked'];
}

/** Runs reads, and again when the connection was lost and came back in time. */
export function persistently<T>(
  cluster: ClusterSettings,
  cancelled: () => boolean,
  work: (client: ZooKeeperClient) => Promise<T>,
): Promise<T> {
  const session = clusterSession(cluster);
  return untilAnswered(() => work(session.use()), cancelled);
}

/** How a tree is read: at the cluster's shared pace, and on after a lost connection. */
export function treeReader(cluster: ClusterSettings, cancelled: () => boolean): TreeReader {
  return { run: (work) => persistently(cluster, cancelled, work), reads: pacesOf(cluster).reads };
}

export function tooMany(path: string, limit: number): ApiError {
  return new ApiError(
    'TOO_MANY',
    `There are more than ${limit} znodes below ${path}; take smaller parts of it.`,
    {
      path,
      limit,
    },
  );
}

/** Walks below and including the roots; those that do not exist are passed over. */
export async function walk(
  cluster: ClusterSettings,
  roots: readonly string[],
  { nodesMax = Infinity, cancelled, visit, wants, skip, sight, isMasked }: WalkOptions,
): Promise<number> {
  let seen = 0;
  let known = roots.length;
  const reader = treeReader(cluster, cancelled);
  const expect = (path: string, children: number): void => {
    if (known + children > nodesMax) throw tooMany(path, nodesMax);
  };
  for await (const nodes of walkTree(reader, roots, { ...wants, skip, sight, isMasked, expect })) {
    seen += nodes.length;
    for (const { stat } of nodes) known += stat?.numChildren ?? 0;
    if (known > nodesMax) throw tooMany(roots[0] ?? '/', nodesMax);
    await visit(nodes);
    if (cancelled()) break;
  }
  return seen;
}
