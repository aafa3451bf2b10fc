'use client';

import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { watchCovers } from '@/lib/api/watch-modes';
import { Coalescer } from '@/lib/queries/coalescer';
import { useWatchRequests } from '@/lib/queries/saved-watches';
import type { WatchedRows } from '@/lib/queries/watched-feed';
import type { WatchedScope } from './use-watched-rows';

/** Returns the watches with the read positions that they had when this visit first showed them. */
export function useVisitStart(watches: readonly SavedWatch[]): readonly SavedWatch[] {
  const [first, setFirst] = useState<ReadonlyMap<string, SavedWatch>>(new Map());
  const added = watches.filter(({ path }) => !first.has(path));
  if (added.length > 0) setFirst(new Map([...first, ...added.map((watch) => [watch.path, watch] as const)]));
  return watches.map((watch) => {
    const { seen, seenAt } = first.get(watch.path) ?? watch;
    return { ...watch, seen, seenAt };
  });
}

function subscribeToVisibility(listener: () => void): () => void {
  document.addEventListener('visibilitychange', listener);
  return () => document.removeEventListener('visibilitychange', listener);
}

/** Marks the loaded changes as read while `isShown`, unless the tab is hidden. */
export function useMarkSeen(scope: WatchedScope, rows: WatchedRows, isShown: boolean): void {
  const { cluster, watches, selected } = scope;
  const { markSeen } = useWatchRequests(cluster);
  const isVisible = useSyncExternalStore(
    subscribeToVisibility,
    () => !document.hidden,
    () => false,
  );
  const isDue =
    isShown &&
    isVisible &&
    rows.changes !== null &&
    watches.some(
      (watch) =>
        watch.seen < rows.position &&
        (watch.unread > 0 || rows.changes!.some((row) => row.id > watch.seen && watchCovers(watch, row))),
    );
  const [requests] = useState(() => new Coalescer(0));
  const upTo = useRef(0);
  useEffect(() => {
    if (!isDue) return;
    upTo.current = rows.position;
    // After a failure the changes stay unread, and the next change tries again.
    requests.request('seen', () => markSeen({ upTo: upTo.current, watch: selected }));
  }, [isDue, rows.position, selected, markSeen, requests]);
}
