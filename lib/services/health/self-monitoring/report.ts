import 'server-only';
import path from 'node:path';
import { keptBytesMax, keptJobBytesMax } from '@/lib/api/changes';
import type { ConsoleResponse } from '@/lib/api/console';
import { readingEveryMs } from '@/lib/api/reading';
import { requestsMax } from '@/lib/client/session-client';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterTunnels } from '@/lib/services/core/clusters/dialer';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { fastestPace } from '@/lib/data/subtree/pace-control';
import { readsPerSecondMax } from '@/lib/services/tree/live/event-coalescer';
import { consoleCost } from '@/lib/services/tree/live/feeds';
import { streamsMax } from '@/lib/services/tree/live/hub';
import { upstreamWatchesMax } from '@/lib/services/tree/live/member-watches';
import { coarseKeptMs, minutesKeptMs, samplesKeptMs } from '@/lib/services/ensemble/metrics/sample-store';
import { sampledAt } from '@/lib/services/ensemble/metrics/sampler';
import { clusterProber, probeEveryMs } from '@/lib/services/core/probes/prober';
import { metricsAreDurable } from '@/lib/services/core/databases/database';
import { eventRetentionMs } from '@/lib/services/core/databases/events';
import { termRetentionMs } from '@/lib/services/core/databases/terms';
import { openProbeSessions } from '@/lib/services/core/probes/current-latency';
import { meter } from '@/lib/services/core/meter/meter';
import { databaseBytes, processFigures } from '@/lib/services/core/meter/process-figures';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { backgroundTasks } from './task-report';

/** Reports the console's load on each cluster, its own resource use, and its limits. Contains only names and numbers. */

function tunnelOf({ id }: ClusterSettings): ConsoleResponse['clusters'][number]['tunnel'] {
  const view = clusterTunnels.made(id)?.view();
  if (view === undefined || view.hops.length === 0) return null;
  const rows = clusterProber.made(id)?.list() ?? [];
  return { ...view, works: !rows.some(({ reading }) => reading?.silence === 'hop') };
}

function clusterCost(cluster: ClusterSettings): ConsoleResponse['clusters'][number] {
  const probes = [...meter().probesOf(cluster.id).values()];
  const count = probes.reduce((sum, { count: each }) => sum + each, 0);
  const seconds = probes.reduce((sum, { sumSeconds }) => sum + sumSeconds, 0);
  return {
    id: cluster.id,
    label: cluster.label,
    source: cluster.source,
    session: clusterSession(cluster).view().state,
    ...consoleCost(cluster),
    probeSessions: openProbeSessions(cluster),
    members: cluster.members.length,
    tunnel: tunnelOf(cluster),
    requests: meter().requestsOf(cluster.id),
    probeMs: count === 0 ? null : (seconds * 1000) / count,
    sampledAt: sampledAt(cluster.id),
  };
}

export function consoleReport(clusters: readonly ClusterSettings[]): ConsoleResponse {
  const { settings, version, commit = null } = consoleHost();
  const file = (name: string) => databaseBytes(path.join(settings.dataDir, 'console', name));
  return {
    version,
    commit,
    node: process.versions.node,
    startedAt: Math.round(performance.timeOrigin),
    clusters: clusters.map(clusterCost),
    process: processFigures().read(),
    databases: [
      { name: 'metrics', bytes: file('metrics.db'), kept: metricsAreDurable() },
      { name: 'changes', bytes: file('changes.db'), kept: journalIsDurable() },
    ],
    tasks: backgroundTasks(),
    limits: {
      watches: upstreamWatchesMax,
      streams: streamsMax,
      liveReadsPerSecond: readsPerSecondMax,
      jobReadsPerSecond: fastestPace.readsPerSecond,
      jobWritesPerSecond: fastestPace.writesPerSecond,
      requestsUnderWay: requestsMax,
      probeEveryMs,
      sampleEveryMs: settings.sampleEveryMs,
      readingEveryMs,
    },
    retention: {
      samplesMs: samplesKeptMs,
      minutesMs: minutesKeptMs,
      coarseMs: coarseKeptMs,
      eventsMs: eventRetentionMs,
      termsMs: termRetentionMs,
      journalBytes: keptBytesMax + keptJobBytesMax,
    },
  };
}
