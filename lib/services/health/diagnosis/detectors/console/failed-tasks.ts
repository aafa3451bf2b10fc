import type { ProblemOf } from '@/lib/api/problems';
import type { FailingTask } from '../../../tasks/task-troubles';
import type { ProblemDetector } from '../../facts/facts';
import type { TaskFacts } from '../../facts/task-facts';

/** Reports the console's background work for a cluster that has stopped or fails. Pure. */

type Kind = 'backupFailing' | 'recorderStopped' | 'historyDamaged' | 'clusterTaskFailing';

const common = { tone: 'warn', member: null, value: 1, against: null, isCertain: true } as const;

export function taskProblem<Of extends 'taskFailing' | 'clusterTaskFailing'>(
  kind: Of,
  { name, state, since, cause, what }: FailingTask,
): ProblemOf<Of> {
  return { ...common, kind, target: name, since, words: { target: name, how: state, cause, what } };
}

function backupProblem(backup: TaskFacts['backups'][number], now: number): ProblemOf<Kind> {
  const { cluster, name, kind, since, message, lastGoodAt, paths, messagePaths } = backup;
  return {
    ...common,
    kind: 'backupFailing',
    target: name,
    since,
    value: lastGoodAt === null ? 0 : Math.max(0, now - lastGoodAt),
    words: { target: name, why: kind, reason: message ?? 'no', some: lastGoodAt === null ? 'no' : 'yes' },
    sources: [...new Set([...paths, ...messagePaths])].map((path) => ({ cluster, path })),
  };
}

function recorderProblems({ recorder, damaged }: TaskFacts): ProblemOf<Kind>[] {
  const found: ProblemOf<Kind>[] = [];
  if (recorder !== null) {
    const { since, why, reason } = recorder;
    found.push({
      ...common,
      kind: 'recorderStopped',
      since,
      words: { why, reason: reason?.replace(/\.$/, '') || 'no' },
    });
  }
  // A file that is still in use needs the operator.
  const first = damaged.find(({ isSetAside }) => !isSetAside) ?? damaged[0];
  if (first !== undefined) {
    const words = { file: first.file, how: first.isSetAside ? 'setAside' : 'damaged' };
    found.push({ ...common, kind: 'historyDamaged', since: first.since, value: damaged.length, words });
  }
  return found;
}

export const failedTasks: ProblemDetector<Kind> = ({ tasks, now }) => [
  ...tasks.backups.map((backup) => backupProblem(backup, now)),
  ...recorderProblems(tasks),
  ...tasks.failing.map((task) => taskProblem('clusterTaskFailing', task)),
];
