import 'server-only';
import type { LocalizedText } from '@/lib/base/localized-text';
import { localize } from '@/lib/i18n/localize';
import { failureCauseOf, type FailureCause } from '@/lib/services/core/periodic/failure-cause';
import {
  isOfFullDisk,
  taskOutcome,
  taskTroubles,
  type TaskFailure,
} from '@/lib/services/core/periodic/tasks';
import { isDamageCode } from '@/lib/store/sqlite/integrity';
import { damagedDatabases } from './database-checks';

export type FailingTask = Pick<TaskFailure, 'name' | 'state' | 'since'> & FailureCause;

/** One cause is one problem, however many tasks it stops. */
function isExplained({ name, error, hasOwnProblem }: TaskFailure): boolean {
  if (hasOwnProblem || isOfFullDisk(error)) return true;
  // A damaged database alone does not say that a cluster sends no more alerts.
  if (name === 'diagnosis') return false;
  return isDamageCode(failureCauseOf(error).what) && damagedDatabases().length > 0;
}

/** Returns the troubles that no other problem reports, one for each name. A null cluster means the console. */
export function failingTasks(cluster: string | null): FailingTask[] {
  const found = new Map<string, FailingTask>();
  for (const trouble of taskTroubles()) {
    const { name, state, since, error } = trouble;
    if (trouble.cluster === cluster && !found.has(name) && !isExplained(trouble))
      found.set(name, { name, state, since, ...failureCauseOf(error) });
  }
  return [...found.values()];
}

/**
 * Returns why nothing shows that a task works again, or null. A task that this process has stopped has no problem. After
 * a restart, a missing task may only be waiting for its first run.
 */
export function whyTaskUnchecked(
  name: string,
  cluster: string | null,
  isSeen: boolean,
): LocalizedText | null {
  const outcome = taskOutcome(name, cluster);
  return outcome === 'succeeded' || (outcome === null && isSeen) ? null : localize('whyUnchecked.task');
}
