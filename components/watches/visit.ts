'use client';

import { useEffect, useState } from 'react';
import type { SavedWatch } from '@/lib/api/saved-watches';
import { pagePaths } from '@/lib/queries/paths';

/** A visit shows the differences since it began, also after it has marked them as read. The Back button continues it. */

export interface Start {
  /** The watch's read position, and since when it has been there. */
  readonly after: number;
  readonly at: number;
}

type Starts = ReadonlyMap<string, Start>;

export interface Visit {
  readonly startOf: (watch: SavedWatch) => Start;
  /** Whether a watch has had unread changes during the visit. */
  readonly hasNews: (watch: SavedWatch) => boolean;
  /** Begins again at the present read positions of these watches. */
  readonly restart: (watches: readonly SavedWatch[]) => void;
  /** Makes the Watches page continue this visit when it opens next. */
  readonly handOver: () => void;
}

let last: { readonly cluster: string; readonly starts: Starts } | null = null;
let continuedPath = '';
if (typeof window !== 'undefined')
  window.addEventListener('popstate', () => (continuedPath = location.pathname));

/** A watch that was removed and added again is another one. */
const keyOf = ({ path, since }: SavedWatch): string => `${since} ${path}`;

const presentStart = ({ seen, seenAt, since }: SavedWatch): Start => ({ after: seen, at: seenAt ?? since });

const withStarts = (starts: Starts, watches: readonly SavedWatch[]): Starts =>
  new Map([...starts, ...watches.map((watch) => [keyOf(watch), presentStart(watch)] as const)]);

export function useVisit(cluster: string, watches: readonly SavedWatch[], isPage: boolean): Visit {
  const page = pagePaths.watches(cluster);
  const [starts, setStarts] = useState<Starts>(() =>
    isPage && last?.cluster === cluster && continuedPath.endsWith(page) ? last.starts : new Map(),
  );
  const added = watches.filter((watch) => !starts.has(keyOf(watch)));
  if (added.length > 0) setStarts(withStarts(starts, added));
  useEffect(() => {
    if (!isPage) return;
    last = { cluster, starts };
    return () => void (continuedPath = '');
  }, [isPage, cluster, starts]);
  const startOf = (watch: SavedWatch): Start => starts.get(keyOf(watch)) ?? presentStart(watch);
  return {
    startOf,
    hasNews: (watch) => !watch.isMuted && (watch.unread > 0 || watch.seen > startOf(watch).after),
    restart: (read) => setStarts((before) => withStarts(before, read)),
    handOver: () => {
      last = { cluster, starts };
      continuedPath = page;
    },
  };
}
