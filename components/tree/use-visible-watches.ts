'use client';

import { useEffect, useMemo, useState } from 'react';
import type { WatchTarget } from '@/lib/api/live';
import type { RowStats } from '@/lib/queries/row-stats';
import { useWatches } from '@/lib/queries/live';
import type { TreeRow } from './tree-model';

/** Rows are read and watched once scrolling has paused for this long. */
const debounceMs = 80;
const watchedRowsMax = 80;
const watchedFoldersMax = 60;

/**
 * Reads the visible rows, and watches these rows and the expanded znodes to keep the tree up to date. Rows
 * that only scroll past are neither read nor watched.
 */
export function useVisibleWatches(
  rows: readonly TreeRow[],
  first: number,
  last: number,
  stats: RowStats,
  revision: number,
): void {
  const [onScreen, setOnScreen] = useState<readonly string[]>([]);
  useEffect(() => {
    const timer = setTimeout(() => {
      const paths = rows.slice(first, last + 1).flatMap((row) => (row.kind === 'node' ? [row.path] : []));
      setOnScreen((prev) => (prev.join('\0') === paths.join('\0') ? prev : paths));
    }, debounceMs);
    return () => clearTimeout(timer);
  }, [rows, first, last]);
  useEffect(() => void stats.load(onScreen, 'details'), [stats, onScreen, revision]);

  const key = useMemo(() => {
    const folders = rows
      .flatMap((row) => (row.kind === 'node' && row.expanded ? [row.path] : []))
      .slice(0, watchedFoldersMax);
    return [...new Set([...folders, ...onScreen.slice(0, watchedRowsMax)])].join('\0');
  }, [rows, onScreen]);
  // Keeps the array's identity while the paths are unchanged.
  const targets = useMemo(
    (): readonly WatchTarget[] => key.split('\0').map((path) => ({ path, mode: 'node' })),
    [key],
  );
  useWatches(targets);
}
