import 'server-only';
import type { Viewer } from '@/lib/access/viewer';
import { subjectOf } from '@/lib/api/problem-kinds';
import { byUrgency } from '@/lib/api/problem-ranking';
import type { Problem } from '@/lib/api/problems';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { problemWithinMasks } from '../diagnosis/masked-problems';
import { problemWithin } from '../diagnosis/shown-problems';
import { PeriodStore } from '../periods/period-store';
import { keyOf } from './notices';
import { activeTargets } from './targets';

/** Each has the values of its last period. */
export function uncheckedProblems(
  cluster: string,
  current: readonly Problem[],
  within: (problem: Problem) => Problem | null,
): Problem[] {
  const listed = new Set(current.map((problem) => keyOf({ ...problem, cluster })));
  const alerts = activeTargets()
    .flatMap(({ delivery }) => (delivery.covers(cluster) ? delivery.uncheckedAlerts() : []))
    .filter((alert) => alert.cluster === cluster && !listed.has(keyOf(alert)));
  return [...new Map(alerts.map((alert) => [keyOf(alert), alert])).values()].flatMap((alert) => {
    const period = new PeriodStore(metricsDatabase()).last(cluster, alert.kind, subjectOf(alert));
    if (period === null) return [];
    return (
      within({
        ...problemWithinMasks(cluster, period.problem),
        tone: alert.tone,
        unchecked: alert.unchecked,
      }) ?? []
    );
  });
}

/**
 * Adds the problems that the diagnosis no longer finds, but whose alerts are open because they cannot be checked. This
 * needs an open alert at one of the console's targets.
 */
export function withUncheckedProblems(
  current: readonly Problem[],
  cluster: string,
  viewer: Viewer,
  isWanted: (problem: Problem) => boolean = () => true,
): Problem[] {
  const all = [
    ...current,
    ...uncheckedProblems(cluster, current, (one) => problemWithin(one, viewer)).filter(isWanted),
  ];
  return all.sort(byUrgency);
}
