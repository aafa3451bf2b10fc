'use client';

import { useEffect, useRef, useSyncExternalStore } from 'react';
import { useNamedCluster } from '@/lib/queries/clusters';
import { useRowStore } from '@/lib/queries/live';

const none = {};

/** Returns the labels that came with the rows, by path. */
export function useRowLabels(cluster: string): Readonly<Record<string, string>> {
  const rows = useRowStore();
  // Labels come from detected applications, so rows without a label are read again when another application is detected.
  const applications = useNamedCluster(cluster)?.applications ?? 0;
  const before = useRef(applications);
  useEffect(() => {
    if (applications > before.current) rows.expireLabels();
    before.current = applications;
  }, [applications, rows]);
  return useSyncExternalStore(rows.subscribe, rows.details.labels, () => none);
}
