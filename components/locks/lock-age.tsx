'use client';

import { useParams } from 'next/navigation';
import { Duration, Since, Unknown } from '@/components/ui/values';
import { useNamedCluster } from '@/lib/queries/clusters';

/** How long ago a znode joined a queue. In a snapshot, time ends with the last change. */
export function LockAge({ at }: { readonly at: number }) {
  const snapshot = useNamedCluster(useParams<{ cluster: string }>()?.cluster)?.snapshot;
  if (snapshot?.mode !== 'readOnly') return <Since at={at} />;
  return at === 0 || snapshot.at === null ? <Unknown /> : <Duration ms={Math.max(snapshot.at - at, 0)} />;
}
