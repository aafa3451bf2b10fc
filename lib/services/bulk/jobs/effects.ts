import 'server-only';
import { jobListedMax, type JobEffects } from '@/lib/api/jobs';
import type { ReadingSource } from '@/lib/api/reading';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { requirePermission } from '@/lib/services/core/access/decide';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { findCluster } from '@/lib/services/core/clusters/find';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { clusterWatches } from '@/lib/services/ensemble/sessions/watch-reading';
import { plannedOf } from './read-jobs';
import { findJob } from './registry';
import { touchedBy } from './touched';

/**
 * Finds the clients that a plan affects: sessions whose watches would fire, and owners of the ephemerals it deletes.
 * Queries the members only on request, and shares its cache with the Clients page.
 */

export async function readEffects(cluster: ClusterSettings, id: string): Promise<JobEffects> {
  for (const { cluster: clusterId, paths, isSource } of touchedBy(findJob(cluster, id)))
    if (isSource !== true) requirePermission(findCluster(clusterId), 'clients', { below: paths });
  const { clusters, changed, ephemerals } = plannedOf(cluster, id);
  const now = clock.now();
  const sources: ReadingSource[] = [];
  const watched: { path: string; watchers: number }[] = [];
  const watchers = new Set<bigint>();
  const clients = new Map<string, { address: string | null; member: string | null }>();
  const watchersOf = new Map<string, (path: string) => readonly bigint[] | undefined>();
  for (const clusterId of clusters) {
    const settings = findCluster(clusterId);
    const [watches, sessions] = await Promise.all([
      clusterWatches(settings).fresh(now),
      clusterSessions(settings).fresh(now),
    ]);
    sources.push(...watches.sources, ...sessions.sources);
    watchersOf.set(clusterId, (path) => watches.byPath.get(fromChroot(settings, path)));
    for (const { owner } of ephemerals) {
      const facts = sessions.sessions.get(BigInt(owner));
      if (facts === undefined) continue;
      clients.set(owner, { address: facts.connection?.address ?? null, member: facts.member });
    }
  }
  // ACL changes fire no watches. Members report only data watches, not child watches.
  const slice = new TimeSlice();
  for (const { cluster: clusterId, path } of changed) {
    await slice.yieldIfDue();
    const ids = watchersOf.get(clusterId)?.(path);
    if (ids === undefined) continue;
    watched.push({ path, watchers: ids.length });
    for (const one of ids) watchers.add(one);
  }
  const owners = [...new Set(ephemerals.map(({ owner }) => owner))];
  return {
    at: now,
    sources,
    watches: watched.reduce((sum, one) => sum + one.watchers, 0),
    watchedPaths: watched.length,
    sessions: watchers.size,
    paths: watched.sort((left, right) => right.watchers - left.watchers).slice(0, jobListedMax),
    owners: owners.map((owner) => ({
      id: owner,
      ephemerals: ephemerals.filter((one) => one.owner === owner).length,
      ...(clients.get(owner) ?? { address: null, member: null }),
    })),
  };
}
