import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Silence } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { AlertTarget } from '@/lib/config/alert-targets';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentViewer } from '@/lib/services/core/access/viewer';
import { clusterChecks } from '../checks/rounds';
import { seesCheck } from '../checks/sources';
import { every } from '@/lib/services/core/periodic/every';
import { journalDatabase } from '@/lib/services/core/databases/journal-database';
import { allConditions } from './conditions';
import { Delivery } from './delivery';
import type { Condition } from './rounds';
import { receiversOf, migrateSentAlerts } from './sent-alerts';

/** Sends the problems of the clusters to the configured targets. It uses cached readings, and queries no member. */

const everyMs = 10_000;

class AlertLoop {
  private readonly deliveries: readonly Delivery[];
  private readonly loop = every('alerts', everyMs, () => this.evaluate());

  constructor(
    private readonly clusters: readonly ClusterSettings[],
    targets: readonly AlertTarget[],
  ) {
    migrateSentAlerts(targets.flatMap(receiversOf));
    this.deliveries = targets.map((target) => new Delivery(target, clusters, clock.now()));
  }

  private evaluate(): void {
    const now = clock.now();
    const silences = this.silencesNow(now);
    const isSilenced = ({ cluster, kind, ...rest }: Condition): boolean =>
      silences.some((one) => one.cluster === cluster && one.kind === kind && one.member === subjectOf(rest));
    const conditions = this.clusters.flatMap(allConditions);
    for (const delivery of this.deliveries) void delivery.deliver(conditions, now, isSilenced);
  }

  /** Returns none if they cannot be read, because an extra alert is better than a missing one. */
  private silencesNow(now: number): (Silence & { readonly cluster: string })[] {
    try {
      return this.clusters.flatMap(({ id }) => silencesOf(id, now).map((one) => ({ ...one, cluster: id })));
    } catch (error) {
      consoleHost().log.warn({ event: 'silencesNotRead', err: error }, 'silenced alerts are sent');
      return [];
    }
  }

  stop(): void {
    this.loop.stop();
  }
}

export const sendsAlerts = (): boolean => consoleHost().settings.alerts.length > 0;

/** Starts alerting once, if targets are configured. */
export function startAlerts(): void {
  const { settings, onStop } = consoleHost();
  if (!sendsAlerts()) return;
  processSingleton('alerts', () => {
    const watch = new AlertLoop(settings.clusters, settings.alerts);
    onStop.push(() => watch.stop());
    return watch;
  });
}

function silencesOf(cluster: string, now = clock.now()): Silence[] {
  return journalDatabase()
    .prepare("SELECT kind, nullif(member, '') AS member, until FROM silences WHERE cluster = ? AND until > ?")
    .all(cluster, now) as Silence[];
}

/** The silence of a check reveals the check's name. */
function seesSilence(cluster: ClusterSettings, { kind, member }: Silence): boolean {
  if (kind !== 'check') return true;
  const viewer = currentViewer(cluster.id);
  const known = clusterChecks(cluster).checks.find(({ check }) => check.name === member);
  return known === undefined ? viewer.readsAll : seesCheck(viewer, known.check);
}

export const visibleSilences = (cluster: ClusterSettings): Silence[] =>
  silencesOf(cluster.id).filter((one) => seesSilence(cluster, one));

/** Silences an alert until a time. A time in the past ends the silence. */
export function silence(cluster: ClusterSettings, wanted: Silence): Silence[] {
  const { kind, member, until } = wanted;
  if (!seesSilence(cluster, wanted))
    throw new ApiError('UNKNOWN_CHECK', `The cluster ${cluster.id} has no such check.`);
  const db = journalDatabase();
  db.prepare('DELETE FROM silences WHERE until <= ?').run(clock.now());
  db.prepare('INSERT OR REPLACE INTO silences (cluster, kind, member, until) VALUES (?, ?, ?, ?)').run(
    ...[cluster.id, kind, member ?? '', until],
  );
  return visibleSilences(cluster);
}
