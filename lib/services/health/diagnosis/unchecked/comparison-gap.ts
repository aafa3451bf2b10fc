import 'server-only';
import type { SavedRun } from '@/lib/api/saved-comparisons';
import { perCluster } from '@/lib/config/per-cluster';
import { localize } from '@/lib/i18n/localize';
import {
  comparisonRuns,
  comparisonRunsKept,
  differencesIn,
  savedComparisons,
} from '@/lib/services/core/databases/comparison-store';
import type { ReadingGap } from './reading-gap';

/** The last run with differences of each comparison. The store drops it after enough later runs. */
const lastDrifts = perCluster('lastDrifts', (_: string) => new Map<string, SavedRun>(), 'forget');

/** Whether each run after the last differences failed, or left more znodes unread than the run that found them. */
function hidesDrift(cluster: string, id: string, since: number): boolean {
  const runs = comparisonRuns(cluster, id);
  const dropped = runs.length < comparisonRunsKept ? undefined : lastDrifts(cluster).get(id);
  const drifted = runs.find((run) => differencesIn(run) > 0) ?? dropped;
  if (drifted === undefined || drifted.at < since) return false;
  lastDrifts(cluster).set(id, drifted);
  return runs.every(
    ({ at, counts }) => at <= drifted.at || counts === null || counts.unread > drifted.counts!.unread,
  );
}

export const comparisonGap: ReadingGap = (cluster, { since }) => {
  const scheduled = savedComparisons(cluster.id).filter(({ settings }) => settings.when !== null);
  return scheduled.some(({ id }) => hidesDrift(cluster.id, id, since))
    ? localize('whyUnchecked.comparison')
    : null;
};
