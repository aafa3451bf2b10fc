'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo, useRef, type PointerEvent } from 'react';
import { pointedIndex } from '@/components/ui/znode-commands';
import { useLive } from '@/lib/queries/live';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { ZnodePrefetcher } from '@/lib/queries/znode-prefetcher';
import type { TreeRow } from './tree-model';

/** The pointer or the cursor must rest this long. Rows that it only passes are not read. */
const restMs = 60;

interface PrefetchHandlers {
  readonly onPointerOver: (event: PointerEvent) => void;
  readonly onPointerLeave: () => void;
}

/**
 * Reads the row under the pointer and the neighbours of the shown row ahead of time. `shown` is null without a shown
 * znode, and while keys move the cursor. The past is only read on request.
 */
export function usePrefetch(
  cluster: string,
  rows: readonly TreeRow[],
  shown: number | null,
): PrefetchHandlers {
  const client = useQueryClient();
  const { rows: stats } = useLive();
  const isLive = usePointInTime() === null;
  const prefetcher = useMemo(() => new ZnodePrefetcher(client, cluster, stats), [client, cluster, stats]);
  const pathAt = (index: number): string | undefined => {
    const row = rows[index];
    return isLive && row?.kind === 'node' && row.isDeleted !== true ? row.path : undefined;
  };
  const [next, previous] = shown === null ? [] : [pathAt(shown + 1), pathAt(shown - 1)];
  useEffect(() => {
    const paths = [next, previous].filter((path) => path !== undefined);
    const timer = setTimeout(() => prefetcher.want(paths), restMs);
    return () => clearTimeout(timer);
  }, [prefetcher, next, previous]);
  const hover = useRef<ReturnType<typeof setTimeout>>(undefined);
  const leave = (): void => clearTimeout(hover.current);
  useEffect(
    () => () => {
      clearTimeout(hover.current);
      prefetcher.want([]);
    },
    [prefetcher],
  );
  return {
    onPointerOver: (event) => {
      leave();
      const path = pathAt(pointedIndex(event));
      if (path !== undefined) hover.current = setTimeout(() => prefetcher.want([path]), restMs);
    },
    onPointerLeave: leave,
  };
}
