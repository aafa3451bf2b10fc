import 'server-only';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Silence } from '@/lib/api/problems';
import { consoleHost, processSingleton } from '@/lib/config/host';
import type { AlertTarget } from '@/lib/config/alert-targets';
import type { ClusterSettings } from '@/lib/config/settings';
import { journalDatabase } from '../store/journal-database';
import { alertedOf } from './conditions';
import { Delivery } from './delivery';
import type { Condition } from './rounds';
import { receiversOf, settleTold } from './told';

/** Sends the problems of the clusters to the configured targets. It uses the last readings and asks no member. */

const everyMs = 10_000;

class Watch {
  private readonly deliveries: readonly Delivery[];
  private readonly timer = setInterval(() => this.look(), everyMs).unref();

  constructor(
    private readonly clusters: readonly ClusterSettings[],
    targets: readonly AlertTarget[],
  ) {
    settleTold(targets.flatMap(receiversOf));
    this.deliveries = targets.map((target) => new Delivery(target, clusters, Date.now()));
  }

  private look(): void {
    try {
      const now = Date.now();
      const silences = this.silencesNow(now);
      const isSilenced = ({ cluster, kind, ...rest }: Condition): boolean =>
        silences.some(
          (one) => one.cluster === cluster && one.kind === kind && one.member === subjectOf(rest),
        );
      const conditions = this.clusters.flatMap(alertedOf);
      for (const delivery of this.deliveries) void delivery.look(conditions, now, isSilenced);
    } catch (error) {
      consoleHost().log.error({ event: 'alertsFailed', err: error }, 'alerts could not be judged');
    }
  }

  /** None where they cannot be read: an alert too many does less harm than none. */
  private silencesNow(now: number): (Silence & { readonly cluster: string })[] {
    try {
      return this.clusters.flatMap(({ id }) => silencesOf(id, now).map((one) => ({ ...one, cluster: id })));
    } catch (error) {
      consoleHost().log.warn({ event: 'silencesNotRead', err: error }, 'silenced alerts are sent');
      return [];
    }
  }

  stop(): void {
    clearInterval(this.timer);
  }
}

export const sendsAlerts = (): boolean => consoleHost().settings.alerts.length > 0;

/** Starts once; without targets there is nothing to do. */
export function startAlerts(): void {
  const { settings, onStop } = consoleHost();
  if (!sendsAlerts()) return;
  processSingleton('alerts', () => {
    const watch = new Watch(settings.clusters, settings.alerts);
    onStop.push(() => watch.stop());
    return watch;
  });
}

/** The silences of a cluster that have not ended. */
export function silencesOf(cluster: string, now = Date.now()): Silence[] {
  return journalDatabase()
    .prepare("SELECT kind, nullif(member, '') AS member, until FROM silences WHERE cluster = ? AND until > ?")
    .all(cluster, now) as Silence[];
}

/** Until a time; one in the past ends it. */
export function silence(cluster: string, { kind, member, until }: Silence): Silence[] {
  const db = journalDatabase();
  db.prepare('DELETE FROM silences WHERE until <= ?').run(Date.now());
  db.prepare('INSERT OR REPLACE INTO silences (cluster, kind, member, until) VALUES (?, ?, ?, ?)').run(
    ...[cluster, kind, member ?? '', until],
  );
  return silencesOf(cluster);
}
