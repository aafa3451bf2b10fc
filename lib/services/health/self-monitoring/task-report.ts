import 'server-only';
import type { BackgroundTask } from '@/lib/api/console';
import { problemKinds, type ProblemKind } from '@/lib/api/problem-kinds';
import type { Problem } from '@/lib/api/problems';
import { consoleHost } from '@/lib/config/host';
import { taskStates, taskTroubles } from '@/lib/services/core/periodic/tasks';
import { trackedPeriods } from '../periods/tracked-periods';

/** Reports the background tasks by name only, so that it reveals no cluster. */

/** Their problem decides their state, because a count of failures misses a late backup and blames the console for an outage. */
const judgedBy: Readonly<Record<string, ProblemKind>> = {
  backups: 'backupFailing',
  recorder: 'recorderStopped',
};

/** Returns one problem of each kind that the console's work for clusters has. It uses the last diagnoses. */
export function clusterTaskProblems(): Problem[] {
  const found = new Map<ProblemKind, Problem>();
  for (const { id } of consoleHost().settings.clusters)
    for (const { problem, ended } of trackedPeriods.made(id)?.periods ?? [])
      if (ended === null && problemKinds[problem.kind].isOfTask && !found.has(problem.kind))
        found.set(problem.kind, problem);
  return [...found.values()];
}

export function backgroundTasks(): BackgroundTask[] {
  const troubles = taskTroubles();
  const problems = clusterTaskProblems();
  const stateOf = (name: string): BackgroundTask['state'] => {
    const kind = judgedBy[name];
    if (kind !== undefined) return problems.some((one) => one.kind === kind) ? 'failing' : 'ok';
    return troubles.find((one) => one.name === name)?.state ?? 'ok';
  };
  return taskStates()
    .map((task) => ({ ...task, state: stateOf(task.name) }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}
