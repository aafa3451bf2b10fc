import 'server-only';
import type { HealthResponse } from '@/lib/api/health';
import { consoleHost } from '@/lib/config/host';
import { needsLogin } from '@/lib/services/core/access/person';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { sampledAt } from '@/lib/services/ensemble/metrics/sampler';
import { metricsDatabase, metricsAreDurable } from '@/lib/services/core/databases/database';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';

/** Members that hang may delay a sampling round, but not indefinitely. */
const roundsMissedMax = 3;

/**
 * Returns the console's own health. An unreachable cluster does not degrade it, because the console is needed most
 * then. It is healthy if all clusters are being sampled and its databases accept writes.
 */
export function health(now: number): HealthResponse {
  const { settings, version } = consoleHost();
  const clusters = settings.clusters.map((cluster) => {
    const at = sampledAt(cluster.id);
    return {
      id: cluster.id,
      session: clusterSession(cluster).view().state,
      sampledAt: at,
      sampling: at !== null && now - at <= roundsMissedMax * settings.sampleEveryMs,
    };
  });
  const databases = { metrics: metricsAreDurable(), changes: journalIsDurable(), answers: databaseAnswers() };
  const ready = databases.answers && clusters.every(({ sampledAt: at }) => at !== null);
  const good = ready && databases.metrics && databases.changes && clusters.every(({ sampling }) => sampling);
  return {
    status: good ? 'ok' : 'degraded',
    ready,
    version,
    // This endpoint needs no login.
    clusters: needsLogin() ? [] : clusters,
    databases,
  };
}

function databaseAnswers(): boolean {
  try {
    metricsDatabase().prepare('SELECT 1').get();
    return true;
  } catch {
    return false;
  }
}
