import 'server-only';
import { problemKind } from '@/lib/api/problems';
import type { LocalizedText } from '@/lib/base/localized-text';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import { ruleOf } from '../diagnosis/problem-rules';
import { readingGaps } from '../diagnosis/unchecked/reading-gaps';
import { isApprovalKind } from './approval-alerts';
import { keyOf, type Condition } from './rounds';

/** Decides whether a reading shows that a condition is over, if the diagnosis no longer reports it. */

/** It starts empty whenever the cluster's monitors do: after a restart, or with a new address. */
const seenKeys = perCluster('seenConditions', (_: ClusterSettings) => new Set<string>(), 'forget');

/** Returns a function that says why an alert cannot be checked, or null if it can. `current` are the cluster's conditions. */
export function absenceChecker(
  cluster: ClusterSettings,
  current: readonly Condition[],
): (alert: Condition) => LocalizedText | null {
  const seen = seenKeys(cluster);
  for (const condition of current) if (!isApprovalKind(condition.kind)) seen.add(keyOf(condition));
  return (alert) => {
    const { data: kind } = problemKind.safeParse(alert.kind);
    const needs = kind && ruleOf(kind)?.needs;
    if (needs === undefined) return null;
    try {
      return readingGaps[needs](cluster, { ...alert, isSeen: seen.has(keyOf(alert)) }, clock.now());
    } catch (err) {
      // The other alerts must still be sent.
      consoleHost().log.error(
        { event: 'alertsFailed', cluster: cluster.id, err },
        'an alert could not be checked',
      );
      return localize('whyUnchecked.notDiagnosed');
    }
  };
}
