'use client';

import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { WatchTarget } from '@/lib/api/live';
import { api } from '@/lib/queries/api';
import { fallbackPollMs, useLiveState, useRowStats, useWatches } from '@/lib/queries/live';
import { watchKey } from '@/lib/queries/live-client';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { useRefreshEvery } from '@/lib/queries/refresh';
import type { RowNeed, RowStats } from '@/lib/queries/row-stats';
import { RowValues } from '@/lib/queries/row-values';

/** Rows are read once scrolling has paused for this long. A watch costs more, so it waits longer. */
const readAfterMs = 80;
const watchAfterMs = 400;
/** The pause must also last this many frames, because on a slow machine one frame of scrolling can outlast the delays above. */
const settledFrames = 5;
/** Low enough that these watches and the tree's together stay within the limit of watches per event stream. */
const watchedRowsMax = 50;

/** Returns the paths after they have stayed the same for some time. */
function useSettled(paths: readonly string[], afterMs: number): readonly string[] {
  const key = paths.join('\0');
  const [settled, setSettled] = useState('');
  useEffect(() => {
    const began = performance.now();
    let frames = 0;
    const wait = (): void => {
      frames += 1;
      if (frames >= settledFrames && performance.now() - began >= afterMs) setSettled(key);
      else frame = requestAnimationFrame(wait);
    };
    let frame = requestAnimationFrame(wait);
    return () => cancelAnimationFrame(frame);
  }, [key, afterMs]);
  return useMemo(() => (settled === '' ? [] : settled.split('\0')), [settled]);
}

/** Watches the rows, and polls those that have no watch. */
function useLiveRows(paths: readonly string[], rows: RowStats): void {
  const targets = useMemo(() => paths.map((path): WatchTarget => ({ path, mode: 'node' })), [paths]);
  useWatches(useMemo(() => targets.slice(0, watchedRowsMax), [targets]));
  const { watches } = useLiveState();
  const everyMs = useRefreshEvery(fallbackPollMs);
  const isPast = usePointInTime() !== null;
  useEffect(() => {
    const unwatched = targets.filter((target) => watches.get(watchKey(target))?.active !== true);
    if (isPast || everyMs === false || unwatched.length === 0) return;
    const timer = setInterval(
      () => document.hidden || rows.expire(unwatched.map(({ path }) => path)),
      everyMs,
    );
    return () => clearInterval(timer);
  }, [targets, watches, everyMs, isPast, rows]);
}

/** Reads the Stats and short values of the visible rows, and keeps them up to date. Rows that scroll past cost nothing. */
export function useVisibleRows(
  cluster: string,
  visible: readonly string[],
  hasValues: boolean,
  need: RowNeed,
): RowValues {
  const { rows, revision } = useRowStats();
  const at = usePointInTime()?.at;
  const values = useMemo(
    () =>
      new RowValues(rows, async (paths) => {
        const reply = await api('POST clusters/[cluster]/values', { cluster, body: { paths, at } });
        return reply.values;
      }),
    [rows, cluster, at],
  );
  useSyncExternalStore(values.subscribe, values.getRevision, () => 0);
  const paths = useSettled(visible, readAfterMs);
  useEffect(() => {
    void rows.load(paths, need);
    values.show(hasValues ? paths : []);
  }, [rows, revision, values, paths, hasValues, need]);
  useEffect(() => () => values.show([]), [values]);
  useLiveRows(useSettled(visible, watchAfterMs), rows);
  return values;
}
