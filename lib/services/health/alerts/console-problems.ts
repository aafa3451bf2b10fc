import 'server-only';
import type { ConfigurationStatus } from '@/lib/api/configuration';
import { shortened } from '@/lib/api/errors';
import { isConsoleKind, type ConsoleKind } from '@/lib/api/problem-kinds';
import { byUrgency } from '@/lib/api/problem-ranking';
import type { Problem, ProblemOf } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { reloader } from '@/lib/config/reloader';
import { localize } from '@/lib/i18n/localize';
import { currentActor } from '@/lib/services/core/access/actor';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { mayChangeSettings } from '@/lib/services/core/access/person';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { isLoadMeasured, overload } from '@/lib/services/core/meter/overload';
import {
  diskProblemWithin,
  fillingDiskGap,
  fillingDiskProblems,
  fullDiskGap,
  fullDiskProblems,
} from './disk-problems';
import { heartbeatProblems, isHeartbeatAccepted } from './heartbeat';
import {
  archiveFailingGap,
  archiveFailingProblems,
  archiveLocationGap,
  archiveSharedProblems,
  archiveSpaceGap,
  archiveSpaceProblems,
  consoleReplacedProblems,
  consoleRestoredProblems,
} from './archive-problems';
import { noCluster } from './notices';
import {
  clusterFileProblems,
  databaseProblems,
  disabledAmong,
  disabledClusterProblems,
  withoutSecretFileNames,
} from './stored-data-problems';
import { activeTargets, seesTarget } from './targets';
import { taskProblem } from '../diagnosis/detectors/console/failed-tasks';
import { isDatabaseChecked } from '../tasks/database-checks';
import { failingTasks, whyTaskUnchecked } from '../tasks/task-troubles';
import { PeriodStore } from '../periods/period-store';
import { trackProblems } from '../periods/tracked-periods';

/** The problems of the console itself. They are no part of a cluster's diagnosis, so they make no cluster unhealthy. */

const issuesShown = 3;
const common = { tone: 'warn', member: null, against: null, isCertain: true } as const;

function overloadProblems(): ProblemOf<'consoleOverloaded'>[] {
  const found = overload();
  return found === null
    ? []
    : [
        {
          ...common,
          kind: 'consoleOverloaded',
          since: found.since,
          value: found.delayMs,
          words: { cause: found.cause },
        },
      ];
}

function configurationProblems(): ProblemOf<'configurationInvalid'>[] {
  const { invalid } = reloader().status;
  if (invalid === null) return [];
  const words = { atLine: String(invalid.issues[0]?.line ?? 'no'), errors: 'no' };
  return [
    { ...common, kind: 'configurationInvalid', since: invalid.since, value: invalid.issues.length, words },
  ];
}

function targetProblems(): ProblemOf<'alertTargetFailing'>[] {
  return activeTargets().flatMap(({ name, delivery }): ProblemOf<'alertTargetFailing'>[] => {
    const { failing, lastResult } = delivery.results.view();
    if (failing === null) return [];
    const { since, count, total } = failing;
    const isPartial = count < total;
    const words = { target: name, partly: isPartial ? 'yes' : 'no', ...lastResult?.failure };
    const tone = isPartial ? 'warn' : 'danger';
    return [
      {
        ...common,
        kind: 'alertTargetFailing',
        tone,
        target: name,
        since,
        value: count,
        against: total,
        words,
      },
    ];
  });
}

/** An alert whose problem is no longer found. `isSeen` is false if it was only found before the console restarted. */
interface MissingAlert {
  readonly target?: string | undefined;
  readonly isSeen: boolean;
}

/** Returns why no reading shows that the problem is over, or null if one does. */
type ConsoleGap = (alert: MissingAlert, now: number) => LocalizedText | null;

/** The console reads the cause before its first round of alerts, and reports the problem if it cannot. */
const readAtStart: ConsoleGap = () => null;

const overloadGap: ConsoleGap = ({ isSeen }, now) =>
  isSeen || isLoadMeasured(now) ? null : localize('whyUnchecked.notYet');

const databaseGap: ConsoleGap = ({ target = '' }) =>
  isDatabaseChecked(target) ? null : localize('whyUnchecked.integrity');

const targetGap: ConsoleGap = ({ target }) => {
  const results = activeTargets().find(({ name }) => name === target)?.delivery.results;
  return results?.view().lastResult === null ? localize('whyUnchecked.target') : null;
};

const heartbeatGap: ConsoleGap = () => (isHeartbeatAccepted() ? null : localize('whyUnchecked.heartbeat'));

interface ConsoleRule<Kind extends ConsoleKind> {
  readonly detect: () => ProblemOf<Kind>[];
  /** The reading without which its absence proves nothing. */
  readonly needs: ConsoleGap;
  /** Returns what a caller without the `settings` permission sees on the pages of a cluster, or null for nothing. */
  readonly within: (problem: Problem, viewed: string) => Problem | null;
}

const forReaders = (problem: Problem, viewed: string): Problem | null =>
  currentPermissions(viewed).hasAll('read') ? problem : null;

/** The server's half of the descriptors in lib/api/problem-kinds.ts, for the console's own problems. */
const consoleRules: { readonly [Kind in ConsoleKind]: ConsoleRule<Kind> } = {
  consoleDiskFull: { detect: fullDiskProblems, needs: fullDiskGap, within: diskProblemWithin },
  consoleDiskFilling: { detect: fillingDiskProblems, needs: fillingDiskGap, within: diskProblemWithin },
  consoleOverloaded: { detect: overloadProblems, needs: overloadGap, within: (problem) => problem },
  databaseDamaged: { detect: databaseProblems, needs: databaseGap, within: forReaders },
  clusterFileLost: {
    detect: clusterFileProblems,
    needs: readAtStart,
    within: (problem, viewed) => forReaders(withoutSecretFileNames(problem), viewed),
  },
  clustersDisabled: {
    detect: disabledClusterProblems,
    needs: readAtStart,
    within: (problem) => disabledAmong(problem, (id) => currentPermissions(id).has('read')),
  },
  taskFailing: {
    detect: () => failingTasks(null).map((task) => taskProblem('taskFailing', task)),
    needs: ({ target = '', isSeen }) => whyTaskUnchecked(target, null, isSeen),
    within: forReaders,
  },
  archiveFailing: {
    detect: archiveFailingProblems,
    needs: archiveFailingGap,
    within: (problem) => ({ ...problem, words: { reason: 'no' } }),
  },
  archiveShared: { detect: archiveSharedProblems, needs: archiveLocationGap, within: forReaders },
  archiveSpaceLow: { detect: archiveSpaceProblems, needs: archiveSpaceGap, within: forReaders },
  consoleReplaced: {
    detect: consoleReplacedProblems,
    needs: archiveLocationGap,
    within: (problem) => problem,
  },
  consoleRestored: { detect: consoleRestoredProblems, needs: readAtStart, within: forReaders },
  configurationInvalid: {
    detect: configurationProblems,
    needs: readAtStart,
    within: (problem, viewed) =>
      currentPermissions(viewed).hasAll('read')
        ? { ...problem, value: 1, words: { atLine: 'no', errors: 'no' } }
        : null,
  },
  alertTargetFailing: {
    detect: targetProblems,
    needs: targetGap,
    within: (problem, viewed) => {
      const active = activeTargets().find(({ name }) => name === problem.target);
      return active !== undefined && seesTarget(active.target, viewed) ? problem : null;
    },
  },
  heartbeatFailing: {
    detect: heartbeatProblems,
    needs: heartbeatGap,
    within: (problem, viewed) => (currentPermissions(viewed).hasAll('read') ? problem : null),
  },
};

/** The errors of the configuration file are left out, because they may quote it and these problems leave the console. */
export const consoleProblems = (): Problem[] =>
  Object.values(consoleRules).flatMap(({ detect }): Problem[] => detect());

export const consoleGapOf = (kind: ConsoleKind): ConsoleGap => consoleRules[kind].needs;

/** Returns a problem as the caller may see it on the pages of a cluster, or null if it is hidden. */
export function consoleProblemWithin(problem: Problem, viewed: string): Problem | null {
  const { kind } = problem;
  if (!isConsoleKind(kind)) return null;
  const { within } = consoleRules[kind];
  return mayChangeSettings(currentActor().person) ? problem : within(problem, viewed);
}

function errorsText({ issues }: NonNullable<ConfigurationStatus['invalid']>): string {
  const texts = issues.slice(0, issuesShown).map(({ line, field, message }) => {
    const parts = [line === null ? '' : `Line ${line}`, field, shortened(message, 300).replace(/\.$/, '')];
    return `${parts.filter((part) => part !== '').join(': ')}.`;
  });
  return [...texts, ...(issues.length > issuesShown ? ['…'] : [])].join(' ');
}

export function visibleConsoleProblems(viewed: string): Problem[] {
  const { invalid } = reloader().status;
  return consoleProblems().flatMap((problem) =>
    problem.kind === 'configurationInvalid' && invalid !== null && mayChangeSettings(currentActor().person)
      ? { ...problem, words: { ...problem.words, errors: errorsText(invalid) } }
      : (consoleProblemWithin(problem, viewed) ?? []),
  );
}

/** Adds the console's problems that the caller may see to those of a cluster, and ranks them. */
export const withConsoleProblems = (problems: readonly Problem[], viewed: string): Problem[] =>
  [...problems, ...visibleConsoleProblems(viewed)].sort(byUrgency);

/** Stores their periods for the list of past problems. A failure is logged, so that it stops no alert. */
export function recordConsoleProblems(problems: readonly Problem[]): void {
  try {
    const periods = trackProblems(noCluster, problems, clock.now());
    new PeriodStore(metricsDatabase()).put(noCluster, periods);
  } catch (error) {
    consoleHost().log.warn(
      { event: 'problemsNotKept', err: error },
      'problems of the console could not be stored',
    );
  }
}
