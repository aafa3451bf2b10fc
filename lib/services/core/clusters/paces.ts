import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { Pacer } from '@/lib/data/subtree/pace';
import { defaultPace } from '@/lib/data/subtree/pace-control';
import { loadMonitorOf } from './load-monitor';

/** The rate limits of a cluster. All work of one kind shares a limit. */
export interface Paces {
  /** Single reads in the background, such as those after a watch event. They must not wait for a slow scan. */
  readonly reads: Pacer;
  /** The reads of tree walks. The rate follows the members' load. */
  readonly scans: Pacer;
  /** The znodes that jobs change, each of which is read first. The rate follows the members' load. */
  readonly writes: Pacer;
}

export const pacesOf = perCluster('paces', (cluster: ClusterSettings): Paces => ({
  reads: new Pacer(defaultPace.readsPerSecond),
  scans: new Pacer(() => loadMonitorOf(cluster).pace.readsPerSecond),
  writes: new Pacer(() => loadMonitorOf(cluster).pace.writesPerSecond),
}));
