'use client';

import { usePageSnapshot } from '@/components/ui/use-page-snapshot';
import { Duration, Since, Unknown } from '@/components/ui/values';

/** How long ago a znode joined a queue. In a snapshot, time ends with the last change. */
export function LockAge({ at }: { readonly at: number }) {
  const snapshot = usePageSnapshot();
  if (snapshot === null) return <Since at={at} />;
  return at === 0 || snapshot.at === null ? <Unknown /> : <Duration ms={Math.max(snapshot.at - at, 0)} />;
}
