'use client';

import { useEffect, useMemo, useSyncExternalStore } from 'react';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { api } from '@/lib/queries/api';
import { useCluster } from '@/lib/queries/clusters';
import { useLive } from '@/lib/queries/live';
import { WatchedFeed, type WatchedRows } from '@/lib/queries/watched-feed';

export interface WatchedScope {
  readonly cluster: string;
  /** The selected watch, or all of them. */
  readonly watches: readonly SavedWatch[];
  /** The path of the selected watch. */
  readonly selected?: string | undefined;
}

/** Loads the changes of the watches, and adds new ones unless `isHeld`. */
export function useWatchedRows(
  { cluster, watches, selected }: WatchedScope,
  isHeld: boolean,
): readonly [WatchedRows, WatchedFeed] {
  const { client } = useLive();
  const feed = useMemo(
    () =>
      new WatchedFeed((range) =>
        api('GET clusters/[cluster]/saved-watches/changes', {
          cluster,
          query: { ...range, watch: selected },
        }),
      ),
    [cluster, selected],
  );
  // Other watches or roles also select other rows of the past.
  const selection = JSON.stringify([
    watches.map(({ path, mode, state }) => [path, mode, state === 'hidden']),
    useCluster(cluster)?.grants,
  ]);
  useEffect(() => feed.reload(), [feed, selection]);
  useEffect(() => feed.hold(isHeld), [feed, isHeld]);
  useEffect(() => client.subscribe(({ kind }) => kind === 'watched' && feed.loadNewer()), [client, feed]);
  return [useSyncExternalStore(feed.subscribe, feed.get, feed.get), feed];
}
