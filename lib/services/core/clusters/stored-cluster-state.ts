import 'server-only';
import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { singleton } from '@/lib/config/singleton';

/** The disabled clusters, and the lost files of the form. The group `entry` writes this, and the console's problems read it. */

export interface DisabledCluster {
  readonly id: string;
  /** A cluster that the configuration file overrides is still in use. */
  readonly reason: Exclude<ManagedCluster['inactive'], 'overridden' | 'bundledStopped' | null>;
  readonly since: number;
}

export interface LostClusterFile {
  readonly name: 'clusters.json' | 'clusters.key';
  readonly since: number;
}

export const storedClusterState = singleton('storedClusterState', () => ({
  disabled: [] as readonly DisabledCluster[],
  lostFiles: [] as readonly LostClusterFile[],
}));
