import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { clusterSessions, type SessionReading } from './session-reading';
import { clusterWatchReading, type WatchReading } from './watch-reading';

/**
 * Filters the last readings for the caller. A client is visible if one of its watches or ephemerals is. A caller who
 * may see all clients gets the unfiltered readings.
 */

type PathFilter = (serverPath: string) => boolean;

/** Returns null if everything is visible. */
function pathFilter(cluster: ClusterSettings): PathFilter | null {
  const access = currentPermissions(cluster.id);
  if (access.hasAll('clients')) return null;
  return (serverPath) => {
    const path = belowChroot(cluster, serverPath);
    return path !== null && access.at('clients', path);
  };
}

function filterPaths(
  bySession: ReadonlyMap<bigint, readonly string[]>,
  sees: PathFilter,
): ReadonlyMap<bigint, readonly string[]> {
  const seen = new Map<bigint, readonly string[]>();
  for (const [id, paths] of bySession) {
    const own = paths.filter(sees);
    if (own.length > 0) seen.set(id, own);
  }
  return seen;
}

function watchesWithin(reading: WatchReading, sees: PathFilter): WatchReading {
  const byPath = new Map([...reading.byPath].filter(([path]) => sees(path)));
  const watches = byPath.values().reduce((sum, sessions) => sum + sessions.length, 0);
  return { ...reading, byPath, bySession: filterPaths(reading.bySession, sees), watches };
}

export function visibleWatches(cluster: ClusterSettings): WatchReading | null {
  const reading = clusterWatchReading(cluster).current();
  const sees = pathFilter(cluster);
  return reading === null || sees === null ? reading : watchesWithin(reading, sees);
}

export function visibleSessions(cluster: ClusterSettings): SessionReading | null {
  const reading = clusterSessions(cluster).current();
  const sees = pathFilter(cluster);
  if (reading === null || sees === null) return reading;
  const ephemerals = reading.ephemerals && filterPaths(reading.ephemerals, sees);
  const watches = visibleWatches(cluster)?.bySession;
  const sessions = new Map(
    [...reading.sessions].filter(([id]) => ephemerals?.has(id) === true || watches?.has(id) === true),
  );
  return { ...reading, sessions, ephemerals };
}
