import 'server-only';
import { onStop } from '@/lib/config/host';
import { forEachCluster } from '@/lib/config/live-settings';
import { hasEnded } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { every } from './every';

const groupSize = 10;
const everyMs = 500;

/** Like `forEachCluster`, for work that opens a session or reads a tree. Many clusters begin in small groups. */
export function forEachClusterInTurn(name: string, start: (cluster: ClusterSettings) => void): void {
  const waiting: ClusterSettings[] = [];
  const loop = every(
    name,
    () => (waiting.length > 0 ? everyMs : null),
    () => {
      for (const cluster of waiting.splice(0, groupSize)) if (!hasEnded(cluster)) start(cluster);
    },
  );
  forEachCluster((cluster) => {
    waiting.push(cluster);
    if (loop.isIdle) loop.runIn(0);
  });
  onStop('work', loop.stop);
}
