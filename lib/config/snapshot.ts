import type { Secret } from './secret';

/** Marks the cluster of an opened snapshot (lib/snapshot). */
export interface SnapshotSettings {
  readonly mode: 'readOnly' | 'sandbox';
  /** The temporary folder of its history and its servers. No other snapshot ever has the same. */
  readonly folder: string;
  /** The time that a read-only tree reflects, if it is known. */
  readonly at: number | null;
  /** Each connection to a read-only tree begins with it. */
  readonly token: Secret | null;
  /** Where a read-only tree is served for scans. */
  readonly copySocket: string | null;
}

/** Whether the cluster is a read-only snapshot, in which nothing ever changes or expires. */
export const isFrozen = (cluster: { readonly snapshot?: SnapshotSettings }): boolean =>
  cluster.snapshot?.mode === 'readOnly';
