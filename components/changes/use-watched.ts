'use client';

import { useEffect, useRef, useState } from 'react';
import type { WatchTarget } from '@/lib/api/live';
import { useLive } from '@/lib/queries/live';
import { coveredBy } from '@/lib/queries/live-feed';
import { useOverview } from '@/lib/queries/overview';
import { changeRate, newestZxid, watchAllRateMax, type ZxidReading } from './change-rate';
import { useWatchParam } from './use-watch-address';
import { parseWatchTargets, formatWatchTarget } from './watch-address';

export const wholeTree: readonly WatchTarget[] = [{ path: '/', mode: 'subtree' }];
/** Marks in the URL that the user removed all watches. Without it, the page would apply its default again. */
const noneText = 'none';

export interface Watched {
  readonly targets: readonly WatchTarget[];
  readonly set: (targets: readonly WatchTarget[]) => void;
  /** Changes per second, if the rate is too high to watch the whole tree by default. Otherwise null. */
  readonly tooMany: number | null;
}

/**
 * Chooses the page's watches: those in the URL, else the previous choice, else the whole tree if its change rate is
 * low. The path that the page was opened for is added. Watches nothing unless `isNeeded`.
 */
export function useWatched(cluster: string, openedPath: string | null, isNeeded: boolean): Watched {
  const live = useLive();
  const [inUrl, setInUrl] = useWatchParam(cluster);
  const [previous, setPrevious] = useState<readonly string[] | null>(() =>
    live.watched.length === 0 ? null : live.watched.map(formatWatchTarget),
  );
  // During navigation the URL already belongs to the next page, while this page is still mounted.
  if (inUrl !== null && inUrl.join() !== previous?.join()) setPrevious(inUrl);
  const rate = useChangeRate(cluster);
  const chosen = inUrl ?? previous;
  const isQuiet = rate !== null && rate <= watchAllRateMax;
  const texts = !isNeeded ? [] : (chosen ?? (isQuiet ? wholeTree.map(formatWatchTarget) : []));
  const targets = parseWatchTargets(texts);
  const set = (next: readonly WatchTarget[]): void =>
    setInUrl(next.length === 0 ? [noneText] : next.map(formatWatchTarget));

  const key = texts.join(',');
  useEffect(() => {
    live.setWatched(targets);
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the same texts are the same targets
  }, [live, key]);

  useEffect(() => {
    // Restores the previous choice (not the default) to the URL. Deferred, because nuqs drops URL updates while the
    // navigation to this page finishes.
    if (isNeeded && inUrl === null && previous !== null && key !== wholeTree.map(formatWatchTarget).join())
      queueMicrotask(() => setInUrl(previous));
    // eslint-disable-next-line react-hooks/exhaustive-deps -- once, when the page opens
  }, []);

  const handled = useRef<string | null>(null);
  const isChosen = chosen !== null || rate !== null;
  useEffect(() => {
    if (!isNeeded || openedPath === null || !isChosen || handled.current === openedPath) return;
    handled.current = openedPath;
    if (!coveredBy(targets, openedPath)) set([...targets, { path: openedPath, mode: 'subtree' }]);
  });
  return { targets, set, tooMany: chosen === null && rate !== null && !isQuiet ? rate : null };
}

/** Returns the changes per second when the page opened, or null until that is known. */
function useChangeRate(cluster: string): number | null {
  const { data } = useOverview(cluster, 'off');
  const [first, setFirst] = useState<ZxidReading | null>(null);
  const [rate, setRate] = useState<number | null>(null);
  if (data === undefined || rate !== null) return rate;
  const newest = newestZxid(data);
  if (first === null && newest !== null) setFirst(newest);
  const measured = changeRate(data, first);
  if (measured !== null) setRate(measured);
  return measured;
}
