import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { absenceStarts, type AbsenceStarts } from './absences';
import { PeriodStore } from './period-store';
import { sinceOf, type Onset, type Period } from './periods';

/** The periods of a cluster's current problems. They give each problem one start on all pages, also after a restart. */

interface Tracked {
  readonly startedAt: number;
  periods: readonly Period[];
}

function storedPeriods(cluster: string): Period[] {
  try {
    return new PeriodStore(metricsDatabase()).open(cluster);
  } catch (error) {
    consoleHost().log.warn(
      { event: 'problemsNotRead', cluster, err: error },
      'earlier problems could not be read',
    );
    return [];
  }
}

export const trackedPeriods = perCluster(
  'trackedPeriods',
  (cluster: string): Tracked => ({ startedAt: clock.now(), periods: storedPeriods(cluster) }),
  'forget',
);

export function trackedAbsences(cluster: string, now: number): AbsenceStarts {
  const tracked = trackedPeriods.made(cluster);
  return tracked === undefined ? {} : absenceStarts(tracked.periods, now, tracked.startedAt);
}

export function trackedSince(cluster: string, problem: Onset): number {
  const tracked = trackedPeriods.made(cluster);
  return tracked === undefined
    ? problem.since
    : sinceOf(problem, tracked.periods, clock.now(), tracked.startedAt);
}
