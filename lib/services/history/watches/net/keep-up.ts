import 'server-only';
import { consoleHost, onStop } from '@/lib/config/host';
import { hasEnded } from '@/lib/config/per-cluster';
import { asActor } from '@/lib/services/core/access/actor';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { every } from '@/lib/services/core/periodic/every';
import { clusterWatches } from '../cluster-watches';
import { ownerActor } from '../watch-reader';
import { isOfScript } from '../watch-store';
import { keepUp } from './comparison';

/** Updates each watch's comparison in the background, so that the page opens at once even after a night of changes. */

const roundMs = 30_000;

export async function keepComparisons(): Promise<void> {
  for (const cluster of consoleHost().settings.clusters)
    for (const watch of clusterWatches(cluster).running) {
      if (hasEnded(cluster) || isOfScript(watch) || watch.started === null) continue;
      const actor = watch.seen < recordedHistoryOf(cluster).newestId ? ownerActor(watch) : null;
      if (actor !== null) await asActor(actor, () => keepUp(cluster, watch));
    }
}

export function startComparisons(): void {
  onStop('work', every('watchComparisons', roundMs, keepComparisons).stop);
}
