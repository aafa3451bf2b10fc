'use client';

import type { ManagedCluster } from '@/lib/api/managed-clusters';
import { ConnectCard } from './connect-card';
import { FullForm } from './full-form';
import type { Unlock } from './use-cluster-form';

interface ClusterFormProps {
  /** Null adds a cluster. */
  readonly cluster: ManagedCluster | null;
  /** The patterns of the allowed hosts, or null. */
  readonly hosts: readonly string[] | null;
  readonly unlock?: Unlock;
  /** The heading of the card that adds a cluster. */
  readonly title?: string;
  /** False if another card of the page has the primary button and the focus. */
  readonly isPrimary?: boolean;
}

/** One field and one button for a new cluster, and all fields for one that has settings already. */
export function ClusterForm({ cluster, hosts, unlock, title, isPrimary = true }: ClusterFormProps) {
  return cluster === null && unlock === undefined ? (
    <ConnectCard hosts={hosts} title={title} isPrimary={isPrimary} />
  ) : (
    <FullForm cluster={cluster} hosts={hosts} unlock={unlock} />
  );
}
