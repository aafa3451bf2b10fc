import 'server-only';
import type { ChartsQuery, MetricsResponse } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { KeyHistory } from './key-history';
import { kindOfKey, namesZnode } from './key-kinds';
import { gapIntervals } from './series';

/** Serves any mntr key from the history in memory. */

/** For all clusters together. Each gets the share of its members. */
const historyBytesMax = 24 * 1_048_576;
const prefix = 'zk_';

export const keyHistoryOf = perCluster('key histories', ({ members }: ClusterSettings) => {
  const all = consoleHost().settings.clusters.flatMap((cluster) => cluster.members);
  return new KeyHistory((historyBytesMax * members.length) / Math.max(all.length, members.length));
});

/** A key that names a znode needs `readsAll`. Without it, the reply equals that for a key that does not exist. */
export function readKeys(
  history: KeyHistory,
  { key, keys }: Pick<ChartsQuery, 'key' | 'keys'>,
  { from, to, members, sampleEveryMs }: Pick<MetricsResponse, 'from' | 'to' | 'members' | 'sampleEveryMs'>,
  readsAll: boolean,
): Pick<MetricsResponse, 'key' | 'keys'> {
  const isVisible = (name: string) => readsAll || !namesZnode(name);
  const reply: Pick<MetricsResponse, 'key' | 'keys'> = {};
  if (keys === 'true')
    reply.keys = history
      .keys()
      .filter(isVisible)
      .map((name) => ({ name: prefix + name, kind: kindOfKey(name) }));
  if (key === undefined) return reply;
  const name = key.startsWith(prefix) ? key.slice(prefix.length) : key;
  const since = isVisible(name) ? history.since(name) : null;
  const names = members.map((member) => member.name);
  const gapMs = Math.max(minuteMs, sampleEveryMs) * gapIntervals;
  const series = history.series(name, names, Math.max(from, since ?? Infinity), to, gapMs);
  return { ...reply, key: { name: prefix + name, kind: kindOfKey(name), since, ...series } };
}
