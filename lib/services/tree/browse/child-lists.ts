import 'server-only';
import { LRUCache } from 'lru-cache';
import { isConnectionFault } from '@/lib/client/faults';
import { pause } from '@/lib/client/run-after';
import type { Answered } from '@/lib/client/session-client';
import type { ClusterSettings } from '@/lib/config/settings';
import { singleton } from '@/lib/config/singleton';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { clusterCacheKey } from '@/lib/services/core/clusters/cache-key';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { suspectChildren } from '@/lib/services/core/clusters/long-lists';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { withTree } from '@/lib/services/core/trees/source';
import { sortChildren } from './child-order';

/** ZooKeeper returns only whole lists, so a list is fetched once, sorted, and cached while the parent's Stat shows no change. */

/** The cache size across all clusters and parents. A name takes about 100 bytes. */
const cachedNamesMax = 1_500_000;
/** A list that keeps changing is fetched at most a fifth of the time, with a pause of at most `pauseMaxMs`. */
const pauseFactor = 4;
const pauseMaxMs = 2_000;

interface CachedList {
  readonly names: readonly string[];
  readonly stat: Stat;
  /** Epoch milliseconds: when it was fetched, and when it may be fetched again. */
  readonly askedAt: number;
  readonly againAt: number;
}

interface ListCache {
  readonly lists: LRUCache<string, CachedList>;
  readonly fetching: Map<string, Promise<Answered<CachedList>>>;
}

const listCache = singleton<ListCache>('children', () => ({
  lists: new LRUCache<string, CachedList>({
    maxSize: cachedNamesMax,
    // The size is capped, so that an oversize list evicts all others and is still cached.
    // Otherwise each page would fetch and sort it.
    sizeCalculation: (cached) => Math.min(cachedNamesMax, cached.names.length + 1),
  }),
  fetching: new Map<string, Promise<Answered<CachedList>>>(),
}));

/** Creating or deleting a child changes `pzxid` and `cversion`. Recreating the parent changes `czxid`. */
function sameList(left: Stat, right: Stat): boolean {
  return left.pzxid === right.pzxid && left.cversion === right.cversion && left.czxid === right.czxid;
}

/** The key changes if the cluster is replaced, so that the old cluster's lists are not used. */
function listKey(cluster: string, path: string): string {
  return `${clusterCacheKey(cluster)} ${lineageOf(cluster).setBack?.at ?? 0} ${path}`;
}

type ChildList = { readonly children: readonly string[]; readonly stat: Stat };

/** Reads a list from the recorder's copy, which has no limit on its length. Returns null without a current copy. */
function copiedList(cluster: ClusterSettings, path: string): Promise<ChildList | null> {
  return withTree(
    cluster,
    () => false,
    async (tree) => {
      if (tree.origin.source !== 'recorder') return null;
      const [children, [stat = null]] = await Promise.all([
        tree.children(path),
        readZnodeStats(tree, [path]),
      ]);
      if (children === null || stat === null) throw new KeeperError('NONODE', { path });
      return stat === 'hidden' ? null : { children, stat };
    },
  );
}

/**
 * Reads a long list from the recorder's copy if there is one, and any other from a member. If a member's reply is too large,
 * as with few but long names, it falls back to the copy.
 */
async function readList(
  session: ClusterSession,
  path: string,
  found: Answered<Stat>,
): Promise<Answered<ChildList>> {
  const isLong = found.value.numChildren >= suspectChildren;
  const copied = isLong ? await copiedList(session.settings, path) : null;
  if (copied !== null) return { ...found, value: copied };
  try {
    return await session.use().getChildren(path);
  } catch (error) {
    const isTooLarge = isConnectionFault(error, 'tooLarge') || isConnectionFault(error, 'lost');
    const value = !isLong && isTooLarge ? await copiedList(session.settings, path) : null;
    if (value === null) throw error;
    return { ...found, value };
  }
}

async function fetchList(
  session: ClusterSession,
  key: string,
  path: string,
  found: Answered<Stat>,
): Promise<Answered<CachedList>> {
  const askedAt = performance.now();
  const read = await readList(session, path, found);
  const names = await sortChildren(read.value.children);
  const againAt = performance.now() + Math.min(pauseMaxMs, pauseFactor * (performance.now() - askedAt));
  const cached = { names, stat: read.value.stat, askedAt, againAt };
  listCache().lists.set(key, cached);
  return { ...read, value: cached };
}

/**
 * Returns the cached list if the Stat is unchanged, or if it was fetched after this request arrived. Otherwise all
 * callers share one fetch. This avoids refetching a long, busy list after every change.
 */
export async function currentList(
  session: ClusterSession,
  path: string,
  since = performance.now(),
): Promise<Answered<CachedList>> {
  const { lists, fetching } = listCache();
  const client = session.use();
  const found = await client.exists(path);
  if (found.value === null) throw new KeeperError('NONODE', { path });
  const key = listKey(session.settings.id, path);
  const cached = lists.get(key);
  if (cached !== undefined && sameList(cached.stat, found.value)) {
    return { ...found, value: { ...cached, stat: found.value } };
  }
  if (cached !== undefined && cached.askedAt >= since) return { ...found, value: cached };
  const pending = fetching.get(key);
  const pauseMs = (cached?.againAt ?? 0) - performance.now();
  if (pending === undefined && pauseMs <= 0) {
    const fetch = fetchList(session, key, path, { ...found, value: found.value }).finally(() =>
      fetching.delete(key),
    );
    fetching.set(key, fetch);
    return fetch;
  }
  const read = await pending;
  if (read !== undefined && sameList(read.value.stat, found.value)) return read;
  if (read === undefined) await pause(pauseMs);
  return currentList(session, path, since);
}

/** Call this after changing a znode's ACL, so that a cached list does not outlive the permission. */
export function forgetChildren(cluster: ClusterSettings, path: string): void {
  listCache().lists.delete(listKey(cluster.id, path));
}
