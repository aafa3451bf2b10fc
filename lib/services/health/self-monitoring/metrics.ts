import 'server-only';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { backupFigures } from '@/lib/services/bulk/backups/views';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { meter } from '@/lib/services/core/meter/meter';
import { clusterProber, ensembleHistoryOf } from '@/lib/services/core/probes/prober';
import { isSwitchBetween } from '@/lib/services/core/probes/readings/reading';
import { noCluster } from '../alerts/notices';
import { activeTargets, seesTarget } from '../alerts/targets';
import { withUncheckedProblems } from '../alerts/unchecked-problems';
import { backgroundProblemsOf } from '../diagnosis/background';
import { problemsOf } from '../diagnosis/diagnosis';
import { visibleConsoleProblems } from '../alerts/console-problems';
import { isStaleReading } from '../overview/stale-reading';
import { diskMetricsText } from './disk-metrics';
import { archiveMetricsText } from './archive-metrics';
import { availabilityMetricsText } from './availability-metrics';
import { memberMetricsText, requestRates, type MemberFigures } from './member-metrics';
import { prometheusText, type ClusterProblem } from './prometheus';
import { consoleReport } from './report';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { hasEnded } from '@/lib/config/per-cluster';
import { ApiError } from '@/lib/api/errors';
import { storedClusterState } from '@/lib/services/core/clusters/stored-cluster-state';
import { asActor, currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { needsLogin } from '@/lib/services/core/access/person';

/** Asks no member. Leaves out those without a current reading, and those behind a jump host that fails. */
function memberFigures(cluster: ClusterSettings): MemberFigures[] {
  const { sampleEveryMs } = consoleHost().settings;
  const rows = clusterProber.made(cluster.id)?.list() ?? [];
  return rows.flatMap(({ name, reading }) => {
    if (reading === null || reading.silence === 'hop' || isStaleReading(reading.at)) return [];
    const trail = ensembleHistoryOf(cluster).trailOf(name).list();
    const readings = trail.filter((one) => !isSwitchBetween(one, reading));
    return {
      cluster: cluster.id,
      member: name,
      reading,
      latency: currentLatencyOf(cluster, name),
      rates: requestRates(readings, sampleEveryMs),
    };
  });
}

function clusterProblems(cluster: ClusterSettings): ClusterProblem[] {
  const viewer = currentViewer(cluster.id);
  // In a large fleet this spares the diagnosis of quiet clusters.
  const found = backgroundProblemsOf(cluster).length === 0 ? [] : problemsOf(cluster, viewer);
  return withUncheckedProblems(found, cluster.id, viewer).map((problem) => ({
    ...problem,
    cluster: cluster.id,
  }));
}

/** A background task reads the same data and reports the error. The scrape must succeed to deliver that report. */
async function unlessFailing<Item>(
  clusters: readonly ClusterSettings[],
  read: (cluster: ClusterSettings) => Item[],
): Promise<Item[]> {
  const items: Item[] = [];
  const slice = new TimeSlice();
  for (const cluster of clusters) {
    await slice.yieldIfDue();
    try {
      if (!hasEnded(cluster)) items.push(...read(cluster));
    } catch {
      // The other clusters are still reported.
    }
  }
  return items;
}

/** Returns the metrics of the console and of these clusters. The permissions in `viewed` decide on the console's problems. */
async function metricsText(wanted: readonly ClusterSettings[], viewed: string): Promise<string> {
  const ofClusters = await unlessFailing(wanted, clusterProblems);
  const backups = await unlessFailing(wanted, backupFigures);
  // A cluster may have been removed while other requests ran.
  const clusters = wanted.filter((cluster) => !hasEnded(cluster));
  const problems = [
    ...visibleConsoleProblems(viewed).map((problem) => ({ ...problem, cluster: noCluster })),
    ...ofClusters,
  ];
  const targets = activeTargets()
    .filter(({ target }) => seesTarget(target, viewed))
    .map(({ name, target: { type }, delivery: { results } }) => ({
      name,
      type,
      isFailing: results.view().failing !== null,
      ...results.totals,
    }));
  const own = prometheusText(consoleReport(clusters), meter(), backups, problems, targets);
  return (
    own +
    diskMetricsText() +
    archiveMetricsText() +
    availabilityMetricsText(clusters) +
    memberMetricsText(clusters.flatMap(memberFigures))
  );
}

/** The metrics count all users' activity, so the caller needs the permission for a whole cluster. */
export function scrape(): Promise<string> {
  const mayScrape = ({ id }: { readonly id: string }): boolean => currentPermissions(id).hasAll('metrics');
  const clusters = consoleHost().settings.clusters.filter(mayScrape);
  // A scrape must also report that its only cluster is disabled.
  const viewed = clusters[0] ?? storedClusterState().disabled.find(mayScrape);
  if (needsLogin() && viewed === undefined)
    throw new ApiError(
      'FORBIDDEN',
      'Metrics require the "metrics" or "read" permission for a whole cluster.',
      { permission: 'read' },
    );
  const { person, ...author } = currentActor();
  const scraper = person === null || person === 'console' ? person : { ...person, isScraping: true as const };
  return asActor({ ...author, person: scraper }, () => metricsText(clusters, viewed?.id ?? noCluster));
}
