import 'server-only';
import type { AclChangeFacts } from '@/lib/api/acl-change';
import type { JobEffects } from '@/lib/api/job-effects';
import { jobListedMax } from '@/lib/api/jobs';
import type { Coverage, ReadingSource } from '@/lib/api/reading';
import { hasAnswer, ownReadBytesMax, watchesBytes } from '@/lib/api/member-facts/reading-costs';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { requirePermission } from '@/lib/services/core/access/decide';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { findCluster } from '@/lib/services/core/clusters/find';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { clusterSessions } from '@/lib/services/ensemble/sessions/session-reading';
import { clusterWatchCounts, clusterWatchReading } from '@/lib/services/ensemble/sessions/watch-reading';
import { plannedOf } from '../lifecycle/read-jobs';
import { findJob } from '../lifecycle/registry';
import { subtreeClientsOf } from './subtree-clients';
import { touchedBy } from '../store/touched';

/**
 * Finds the clients that a plan affects: sessions whose watches would fire, and owners of the ephemerals it deletes.
 * Queries the members only on request, and shares its cache with the Clients page.
 */

/**
 * Whether the members count so few watches that they can list them without a request from the user. A warning about other
 * clients' watches needs `wchs`, `wchp` and the `clients` permission.
 */
async function hasFewWatches(cluster: ClusterSettings): Promise<boolean> {
  const counts = await clusterWatchCounts(cluster).fresh(clock.now());
  return hasAnswer(counts) && watchesBytes(counts) <= ownReadBytesMax;
}

/** An ACL change fires no watch and deletes nothing, but it concerns every client of its subtrees. */
async function readAclEffects(
  cluster: ClusterSettings,
  facts: AclChangeFacts,
  ifCheap: boolean,
): Promise<JobEffects> {
  const at = clock.now();
  const isRead = !ifCheap || (await hasFewWatches(cluster));
  const [watches, sessions] = await Promise.all([
    isRead ? clusterWatchReading(cluster).fresh(at) : null,
    // Without a request from the user, the size of the list of ephemerals is unknown.
    ifCheap ? null : clusterSessions(cluster).fresh(at),
  ]);
  const coverage = watches?.coverage ?? 'none';
  return {
    at,
    sources: [...(watches?.sources ?? []), ...(sessions?.sources ?? [])],
    coverage,
    isComplete: coverage === 'complete',
    watches: 0,
    watchedPaths: 0,
    sessions: 0,
    paths: [],
    owners: [],
    clients: await subtreeClientsOf(cluster, facts, { watches, sessions }),
  };
}

export async function readEffects(
  cluster: ClusterSettings,
  id: string,
  ifCheap: boolean,
): Promise<JobEffects> {
  const job = findJob(cluster, id);
  for (const { cluster: clusterId, paths, isSource } of touchedBy(job))
    if (isSource !== true) requirePermission(findCluster(clusterId), 'clients', { below: paths });
  if (job.facts.aclChange !== undefined) return readAclEffects(cluster, job.facts.aclChange, ifCheap);
  const { clusters, changed, ephemerals } = plannedOf(cluster, id);
  const now = clock.now();
  const sources: ReadingSource[] = [];
  const watched: { path: string; watchers: number }[] = [];
  const watchers = new Set<bigint>();
  const clients = new Map<string, { address: string | null; member: string | null }>();
  const watchersOf = new Map<string, (path: string) => readonly bigint[] | undefined>();
  const coverages: Coverage[] = [];
  for (const clusterId of clusters) {
    const settings = findCluster(clusterId);
    if (ifCheap && !(await hasFewWatches(settings))) {
      coverages.push('none');
      continue;
    }
    const [watches, sessions] = await Promise.all([
      clusterWatchReading(settings).fresh(now),
      ephemerals.length > 0 ? clusterSessions(settings).fresh(now) : null,
    ]);
    sources.push(...watches.sources, ...(sessions?.sources ?? []));
    coverages.push(watches.coverage);
    watchersOf.set(clusterId, (path) =>
      watches.byPath.get(fromChroot(settings, path))?.filter((session) => !isOwnSession(clusterId, session)),
    );
    for (const { owner } of ephemerals) {
      const facts = sessions?.sessions.get(BigInt(owner));
      if (facts === undefined) continue;
      clients.set(owner, { address: facts.connection?.address ?? null, member: facts.member });
    }
  }
  // ACL changes fire no watches. Members report only data watches, not child watches.
  const slice = new TimeSlice();
  for (const { cluster: clusterId, path } of changed) {
    await slice.yieldIfDue();
    const ids = watchersOf.get(clusterId)?.(path);
    if (ids === undefined || ids.length === 0) continue;
    watched.push({ path, watchers: ids.length });
    for (const one of ids) watchers.add(one);
  }
  const owners = [...new Set(ephemerals.map(({ owner }) => owner))];
  const gap = coverages.find((one) => one !== 'complete') ?? 'complete';
  const coverage = gap === 'none' && coverages.some((one) => one !== 'none') ? 'failed' : gap;
  return {
    at: now,
    sources,
    coverage,
    isComplete: coverage === 'complete',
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
