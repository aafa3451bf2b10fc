import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import {
  whyConnectionsIncomplete,
  whyEphemeralsIncomplete,
  whyIncomplete,
  whyTooManyConnections,
  whyTooManySessions,
  whyTooManyWatches,
} from '@/lib/services/ensemble/sessions/list-limits';
import {
  clusterConnectedSessions,
  clusterSessions,
  type SessionReading,
} from '@/lib/services/ensemble/sessions/session-reading';
import {
  clusterWatchCounts,
  clusterWatchReading,
  type WatchReading,
} from '@/lib/services/ensemble/sessions/watch-reading';

/** The members' lists that name the client behind a problem, and the reasons why they are missing. */

export type ClientList = 'connections' | 'ephemerals' | 'watches';

const sharedSessions = (cluster: ClusterSettings) =>
  whyTooManySessions(cluster) === null ? clusterSessions(cluster) : clusterConnectedSessions(cluster);

/** Leaves out the ephemerals if they are too many. Returns null if even the connections are. */
export async function sessionsIfCheap(cluster: ClusterSettings): Promise<SessionReading | null> {
  return whyTooManyConnections(cluster) === null ? sharedSessions(cluster).fresh(clock.now()) : null;
}

export async function watchesIfCheap(cluster: ClusterSettings): Promise<WatchReading | null> {
  const counts = await clusterWatchCounts(cluster).fresh(clock.now());
  return whyTooManyWatches(counts) === null ? clusterWatchReading(cluster).fresh(clock.now()) : null;
}

function whyWatchesMissing(cluster: ClusterSettings): LocalizedText | null {
  const counts = clusterWatchCounts(cluster).current();
  return (
    (counts && whyTooManyWatches(counts)) ??
    whyIncomplete(clusterWatchReading(cluster).current()?.sources ?? [])
  );
}

/** Uses only the last readings. Every list needs the connections too, because they have the clients' addresses. */
export function whyListMissing(cluster: ClusterSettings, list: ClientList): LocalizedText | null {
  const sources = sharedSessions(cluster).current()?.sources ?? [];
  const why = whyTooManyConnections(cluster) ?? whyConnectionsIncomplete(sources);
  if (why !== null || list === 'connections') return why;
  if (list === 'watches') return whyWatchesMissing(cluster);
  return whyTooManySessions(cluster) ?? whyEphemeralsIncomplete(sources);
}
