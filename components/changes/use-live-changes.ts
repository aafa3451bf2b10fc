'use client';

import { useMemo, useState } from 'react';
import type { WatchTarget } from '@/lib/api/live';
import { pathError } from '@/lib/protocol/path';
import { useFeed, useFeedState, useWatches } from '@/lib/queries/live';
import type { FeedState } from '@/lib/queries/live-feed';
import { useOverview } from '@/lib/queries/overview';
import { useHomePath } from '@/lib/queries/permissions';
import { changeRate, newestZxid, watchAllRateMax, type ZxidReading } from './change-rate';

const rowsMax = 2_000;

export interface LiveChanges {
  readonly feed: FeedState;
  /** The watched subtree, if any. */
  readonly target: WatchTarget | null;
  /** Changes per second, if there are too many to watch the whole tree by default. */
  readonly tooMany: number | null;
  readonly watchAll: () => void;
}

/**
 * Replaces the recorder while the page is open: watches the whole tree if it changes slowly, and otherwise the
 * path that the list is filtered by.
 */
export function useLiveChanges(cluster: string, filteredPath: string | null, isNeeded: boolean): LiveChanges {
  const rate = useChangeRate(cluster);
  const home = useHomePath(cluster) ?? '/';
  const [wantsAll, setWantsAll] = useState(false);
  const isQuiet = rate !== null && rate <= watchAllRateMax;
  const path = !isNeeded ? null : isQuiet || wantsAll ? home : filteredPath;
  const targets = useMemo(
    (): readonly WatchTarget[] =>
      path === null || pathError(path) !== null ? [] : [{ path, mode: 'subtree' }],
    [path],
  );
  useWatches(targets);
  const feed = useFeedState(useFeed(targets, rowsMax));
  return {
    feed,
    target: targets[0] ?? null,
    tooMany: isQuiet ? null : rate,
    watchAll: () => setWantsAll(true),
  };
}

/** Returns the changes per second when the page opened, or null until that is known. */
function useChangeRate(cluster: string): number | null {
  const { data } = useOverview(cluster, { isPolled: false });
  const [first, setFirst] = useState<ZxidReading | null>(null);
  const [rate, setRate] = useState<number | null>(null);
  if (data === undefined || rate !== null) return rate;
  const newest = newestZxid(data);
  if (first === null && newest !== null) setFirst(newest);
  const measured = changeRate(data, first);
  if (measured !== null) setRate(measured);
  return measured;
}
