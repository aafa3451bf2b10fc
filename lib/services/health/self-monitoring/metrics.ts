import 'server-only';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { backupFigures } from '@/lib/services/bulk/backups/views';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { currentLatencyOf } from '@/lib/services/core/probes/current-latency';
import { meter } from '@/lib/services/core/meter/meter';
import { clusterProber, ensembleHistoryOf } from '@/lib/services/core/probes/prober';
import { isSwitchBetween } from '@/lib/services/core/probes/reading';
import { noCluster } from '../alerts/rounds';
import { activeTargets, seesTarget } from '../alerts/targets';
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
  // In a large fleet this spares the diagnosis of quiet clusters.
  if (backgroundProblemsOf(cluster).length === 0) return [];
  return problemsOf(cluster, currentViewer(cluster.id)).map((problem) => ({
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

/** Returns the metrics of the console and of these clusters, which the caller may fully read. */
export async function metricsText(wanted: readonly ClusterSettings[]): Promise<string> {
  const ofClusters = await unlessFailing(wanted, clusterProblems);
  const backups = await unlessFailing(wanted, backupFigures);
  // A cluster may have been removed while other requests ran.
  const clusters = wanted.filter((cluster) => !hasEnded(cluster));
  const viewed = clusters[0]?.id ?? noCluster;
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
