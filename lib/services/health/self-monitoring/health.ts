import 'server-only';
import type { HealthResponse } from '@/lib/api/health';
import { consoleHost, type ConsoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { needsLogin } from '@/lib/services/core/access/person';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { sampledAt } from '@/lib/services/ensemble/metrics/sampler';
import { metricsDatabase, metricsAreDurable } from '@/lib/services/core/databases/database';
import { journalIsDurable } from '@/lib/services/core/databases/journal-database';
import { consoleProblems } from '../alerts/console-problems';
import { backgroundTasks, clusterTaskProblems } from './task-report';

/** Members that hang may delay a sampling round, but not indefinitely. */
const roundsMissedMax = 3;

/** A cluster that is added later must not take the console out of its load balancer. */
const sampledHosts = singleton('sampledHosts', () => new WeakSet<ConsoleHost>());

/**
 * Returns the console's own health. An unreachable cluster does not degrade it, because the console is needed most
 * then. It is healthy if all clusters are being sampled, its databases accept writes, and neither it nor its tasks have a problem.
 */
export function health(now: number): HealthResponse {
  const host = consoleHost();
  const { settings, version } = host;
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
  if (clusters.every(({ sampledAt: at }) => at !== null)) sampledHosts().add(host);
  const ready = databases.answers && sampledHosts().has(host);
  const problems = [...consoleProblems(), ...clusterTaskProblems()].map(({ kind, tone, since }) => ({
    kind,
    tone,
    since,
  }));
  const isSampling = clusters.every(({ sampling }) => sampling);
  const good = ready && databases.metrics && databases.changes && isSampling && problems.length === 0;
  return {
    status: good ? 'ok' : 'degraded',
    ready,
    version,
    problems,
    tasks: backgroundTasks(),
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
