import 'server-only';
import {
  watchRowsMax,
  type WatchersResponse,
  type WatchesReading,
  type WatchListResponse,
} from '@/lib/api/watches';
import { pathHas } from '@/lib/base/readable-names';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId } from '@/lib/protocol/session-id';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { headOf } from './session-state';
import { visibleSessions, visibleWatches } from './visible-clients';
import { clusterWatchCounts, clusterWatchReading, type WatchReading } from './watch-reading';

function connectionLookup(
  cluster: ClusterSettings,
): (id: bigint) => { address: string | null; member: string | null } {
  const sessions = visibleSessions(cluster)?.sessions;
  return (id) => {
    const facts = sessions?.get(id);
    return { address: facts?.connection?.address ?? null, member: facts?.member ?? null };
  };
}

/** Returns the names of a session's client, which the filter also searches. */
type NamesOf = (session: string) => string;

function readingView(
  cluster: ClusterSettings,
  reading: WatchReading,
  filter: string,
  namesOf?: NamesOf,
): WatchesReading {
  const wanted = filter.trim().toLowerCase();
  const connectionOf = connectionLookup(cluster);
  let outside = 0;
  const paths: { path: string; watchers: number }[] = [];
  for (const [serverPath, sessions] of reading.byPath) {
    const path = belowChroot(cluster, serverPath);
    if (path === null) outside += 1;
    else if (pathHas(path, wanted)) paths.push({ path, watchers: sessions.length });
  }
  const sessions: WatchesReading['bySession'] = [];
  for (const [key, watched] of reading.bySession) {
    const id = formatSessionId(key);
    const { address, member } = connectionOf(key);
    if (!`${id} ${address ?? ''}`.includes(wanted) && namesOf?.(id).toLowerCase().includes(wanted) !== true)
      continue;
    sessions.push({ id, address, member, watches: watched.length });
  }
  return {
    ...headOf(reading),
    watches: reading.watches,
    paths: reading.byPath.size,
    sessions: reading.bySession.size,
    outside,
    byPath: paths
      .sort((a, b) => b.watchers - a.watchers || (a.path < b.path ? -1 : 1))
      .slice(0, watchRowsMax),
    pathsMatching: paths.length,
    bySession: sessions
      .sort((a, b) => b.watches - a.watches || (a.id < b.id ? -1 : 1))
      .slice(0, watchRowsMax),
    sessionsMatching: sessions.length,
  };
}

export async function lastWatches(
  cluster: ClusterSettings,
  filter: string,
  namesOf?: NamesOf,
): Promise<WatchListResponse> {
  const counts = await clusterWatchCounts(cluster).fresh(clock.now());
  const reading = visibleWatches(cluster);
  return { counts, reading: reading === null ? null : readingView(cluster, reading, filter, namesOf) };
}

export async function readWatches(
  cluster: ClusterSettings,
  filter: string,
  namesOf?: NamesOf,
): Promise<WatchListResponse> {
  await clusterWatchReading(cluster).fresh(clock.now());
  return lastWatches(cluster, filter, namesOf);
}

const watchersMax = 500;

/** Returns a path's watchers from the last reading, without querying a member. */
export function watchersOf(cluster: ClusterSettings, path: string): WatchersResponse {
  const reading = visibleWatches(cluster);
  const connectionOf = connectionLookup(cluster);
  const ids = reading?.byPath.get(fromChroot(cluster, path)) ?? [];
  const watchers = ids.slice(0, watchersMax).map((id) => ({ id: formatSessionId(id), ...connectionOf(id) }));
  return {
    path,
    at: reading?.at ?? null,
    coverage: reading?.coverage ?? 'none',
    total: ids.length,
    watchers,
  };
}
