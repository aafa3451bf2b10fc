import 'server-only';
import { hourMs, minuteMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded, perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { UsageFold } from '@/lib/data/subtree/usage/fold';
import { every } from '@/lib/services/core/periodic/every';
import { hasTreeCopy, withTree } from '@/lib/services/core/trees/source';
import { deleteExpiredSummaries, listSummaries, storeSummary } from './summaries';

/** Summarizes the recorders' copies, one cluster at a time, so that growth is known before anybody asks. */

const checkEveryMs = 5 * minuteMs;
const summaryEveryMs = 4 * hourMs;

/** A scan that failed is not repeated before the next one is due. */
const lastScan = perCluster('usageScans', (_: ClusterSettings) => ({ at: -Infinity }), 'forget');

function isDue(cluster: ClusterSettings): boolean {
  if (cluster.snapshot !== undefined || !hasTreeCopy(cluster)) return false;
  const stored = listSummaries(cluster).find(({ path }) => path === '/')?.at ?? -Infinity;
  return [stored, lastScan(cluster).at].every((at) => Math.abs(clock.now() - at) >= summaryEveryMs);
}

function summarize(cluster: ClusterSettings, cancelled: () => boolean): Promise<void> {
  return withTree(cluster, cancelled, async (tree) => {
    if (tree.origin.source !== 'recorder') return;
    const at = (lastScan(cluster).at = clock.now());
    const fold = new UsageFold('/', at);
    const slice = new TimeSlice();
    for await (const nodes of tree.walk(['/'], {})) {
      fold.add(nodes);
      await slice.yieldIfDue();
      if (cancelled()) return;
    }
    if (!cancelled() && fold.znodes > 0) storeSummary(cluster, at, tree.origin, fold.finish());
  });
}

export function startUsageSummaries(): void {
  let isStopped = false;
  const loop = every(
    'usageSummaries',
    checkEveryMs,
    async () => {
      await deleteExpiredSummaries();
      for (const cluster of consoleHost().settings.clusters) {
        const cancelled = (): boolean => isStopped || hasEnded(cluster);
        if (!cancelled() && isDue(cluster)) await summarize(cluster, cancelled);
      }
    },
    { hangsAfterMs: summaryEveryMs },
  );
  onStop('work', () => {
    isStopped = true;
    loop.stop();
  });
}
