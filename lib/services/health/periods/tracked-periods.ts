import 'server-only';
import { subjectOf } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { absenceStarts, type AbsenceStarts } from './absences';
import { PeriodStore } from './period-store';
import { beganOf, sinceOf, trackPeriods, type Onset, type Period } from './periods';

/** The periods of a cluster's current problems. They give each problem one start on all pages, also after a restart. */

interface Tracked {
  readonly startedAt: number;
  periods: readonly Period[];
}

/** Returns null if the database cannot be read. */
export function readStored<Result>(cluster: string, read: (store: PeriodStore) => Result): Result | null {
  try {
    return read(new PeriodStore(metricsDatabase()));
  } catch (error) {
    consoleHost().log.warn(
      { event: 'problemsNotRead', cluster, err: error },
      'earlier problems could not be read',
    );
    return null;
  }
}

export const trackedPeriods = perCluster(
  'trackedPeriods',
  (cluster: string): Tracked => ({
    startedAt: clock.now(),
    periods: readStored(cluster, (store) => store.open(cluster)) ?? [],
  }),
  'forget',
);

/** Follows a diagnosis, and returns the periods that are now tracked. The caller stores them. */
export function trackProblems(cluster: string, found: readonly Problem[], now: number): readonly Period[] {
  const tracked = trackedPeriods(cluster);
  tracked.periods = trackPeriods(tracked.periods, found, now, tracked.startedAt, (problem) =>
    readStored(cluster, (store) => store.last(cluster, problem.kind, subjectOf(problem))),
  );
  return tracked.periods;
}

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

/** Gives a problem of a diagnosis the start of its period. */
export function withTrackedStart(cluster: string, found: Problem): Problem {
  const problem = { ...found, since: trackedSince(cluster, found) };
  const tracked = trackedPeriods.made(cluster);
  const began = tracked && beganOf(problem, tracked.periods, clock.now(), tracked.startedAt);
  return began === undefined || began === problem.since ? problem : { ...problem, began };
}
