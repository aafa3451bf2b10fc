import 'server-only';
import { LRUCache } from 'lru-cache';
import { watchLimits } from '@/lib/api/watch-modes';
import { entriesUpTo } from '@/lib/base/lru-limit';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { readerKey } from '@/lib/services/core/access/caller';
import { filterKey } from './matching';
import { scanWatched } from './watch-scan';
import type { StoredWatch } from './watch-store';

/** Counts unread changes. Every page asks after each change, so a count continues where the last one ended. */

interface Counted {
  readonly upTo: number;
  readonly ids: readonly number[];
}

const counts = perCluster(
  'unreadCounts',
  (_: ClusterSettings) => new LRUCache<string, Counted>(entriesUpTo(10_000)),
  'forget',
);

/** Returns the ids of the changes that the caller may see and has not read, up to the limit. */
export async function unreadIds(
  cluster: ClusterSettings,
  watch: StoredWatch,
  upTo: number,
): Promise<readonly number[]> {
  const key = [filterKey(watch), watch.seen, watch.started, readerKey(cluster.id)].join('\n');
  const cached = counts(cluster).get(key);
  const known = cached !== undefined && cached.upTo <= upTo ? cached : { upTo: watch.seen, ids: [] };
  const ids = [...known.ids];
  if (ids.length >= watchLimits.unread) return ids;
  for await (const { changes } of scanWatched(cluster, [watch], { after: known.upTo, upTo })) {
    // Skip a gap whose net changes are known, because those are counted instead.
    const counted = changes.filter(({ kind, before }) => kind !== 'gap' || before !== null);
    for (const { id } of counted.slice(0, watchLimits.unread - ids.length)) ids.push(id);
    if (ids.length >= watchLimits.unread) break;
  }
  counts(cluster).set(key, { upTo: Math.max(upTo, watch.seen), ids });
  return ids;
}
