import 'server-only';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';

/** A member's complete reply to a probe. A reading keeps only the few metrics that the console evaluates. */
export interface Monitor {
  /** The time of the reading that it belongs to. */
  readonly at: number;
  /** Returns the values by key, without `zk_`. It parses hundreds of lines, so most replies are never read. */
  readonly read: () => ReadonlyMap<string, string>;
}

/** The newest reply of each member, by member name. */
export const latestMonitors = perCluster(
  'monitors',
  (_cluster: ClusterSettings) => new Map<string, Monitor>(),
);
