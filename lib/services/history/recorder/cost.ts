import 'server-only';
import type { RecorderView } from '@/lib/api/recorder';
import type { ClusterSettings } from '@/lib/config/settings';
import { clusterProber } from '@/lib/services/core/probes/prober';

/** Returns the size of the tree, which the leader sends first. Members report it in their metrics. */
export function costOf(cluster: ClusterSettings): RecorderView['cost'] {
  const readings = clusterProber(cluster)
    .list()
    .flatMap(({ reading }) => reading ?? []);
  const most = (figures: readonly (number | null)[]): number | null =>
    figures.reduce((max, figure) => (figure === null ? max : Math.max(max ?? 0, figure)), null);
  return {
    znodes: most(readings.map(({ znodes }) => znodes)),
    bytes: most(readings.map(({ dataBytes }) => dataBytes)),
  };
}
