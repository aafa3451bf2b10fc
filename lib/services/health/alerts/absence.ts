import 'server-only';
import { isConsoleKind, subjectOf } from '@/lib/api/problem-kinds';
import { problemKind, type Problem } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { metricsDatabase } from '@/lib/services/core/databases/database';
import { ruleOf } from '../diagnosis/problem-rules';
import { readingGaps } from '../diagnosis/unchecked/reading-gaps';
import { PeriodStore } from '../periods/period-store';
import { isApprovalKind } from './approval-alerts';
import { consoleGapOf } from './console-problems';
import { keyOf, noCluster, type Condition } from './notices';

/** Decides whether a reading shows that a condition is over, if it is no longer reported. */

/** Returns why an alert cannot be checked, or null if it can. */
type AbsenceChecker = (alert: Condition) => LocalizedText | null;

/** It starts empty whenever the cluster's monitors do: after a restart, or with a new address. */
const seenKeys = perCluster('seenConditions', (_: ClusterSettings) => new Set<string>(), 'forget');
const seenOwnKeys = perCluster('seenConsoleProblems', (_: string) => new Set<string>(), 'forget');

/** After an error, the other alerts must still be sent. */
const guarded =
  (check: AbsenceChecker): AbsenceChecker =>
  (alert) => {
    try {
      return check(alert);
    } catch (err) {
      const fields = { event: 'alertsFailed', cluster: alert.cluster, err };
      consoleHost().log.error(fields, 'an alert could not be checked');
      return localize(alert.cluster === noCluster ? 'whyUnchecked.notYet' : 'whyUnchecked.notDiagnosed');
    }
  };

const lastWordsOf = (alert: Condition): NonNullable<Problem['words']> =>
  new PeriodStore(metricsDatabase()).last(alert.cluster, alert.kind, subjectOf(alert))?.problem.words ?? {};

/** `current` are the cluster's conditions. */
export function absenceChecker(cluster: ClusterSettings, current: readonly Condition[]): AbsenceChecker {
  const seen = seenKeys(cluster);
  for (const condition of current) if (!isApprovalKind(condition.kind)) seen.add(keyOf(condition));
  return guarded((alert) => {
    const { data: kind } = problemKind.safeParse(alert.kind);
    const needs = kind && ruleOf(kind)?.needs;
    if (needs === undefined) return null;
    const missing = { ...alert, isSeen: seen.has(keyOf(alert)), lastWords: () => lastWordsOf(alert) };
    return readingGaps[needs](cluster, missing, clock.now());
  });
}

/** The same for the alerts of `noCluster`. `current` are the console's own problems. */
export function consoleAbsenceChecker(current: readonly Problem[]): AbsenceChecker {
  const seen = seenOwnKeys(noCluster);
  for (const problem of current) seen.add(keyOf({ ...problem, cluster: noCluster }));
  return guarded((alert) => {
    const { kind, target } = alert;
    if (!isConsoleKind(kind)) return null;
    return consoleGapOf(kind)({ target, isSeen: seen.has(keyOf(alert)) }, clock.now());
  });
}
