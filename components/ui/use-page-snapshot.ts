'use client';

import { useParams } from 'next/navigation';
import type { SnapshotView } from '@/lib/api/snapshots';
import { useNamedCluster } from '@/lib/queries/clusters';

/** Returns null unless the cluster in the page's address is a read-only snapshot. */
export function usePageSnapshot(): SnapshotView | null {
  const snapshot = useNamedCluster(useParams<{ cluster: string }>()?.cluster)?.snapshot;
  return snapshot?.mode === 'readOnly' ? snapshot : null;
}
