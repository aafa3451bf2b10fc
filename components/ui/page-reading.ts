'use client';

import type { ReactNode } from 'react';
import { consoleTime } from '@/lib/base/console-clock';
import { createRegistry } from './registry';

/** Data of a page that is not polled. The live indicator finds polled queries by itself. */
export interface PageReading {
  /** When it was read, if it is only read on request. The indicator then shows this time instead of "Live". */
  readonly at?: number | undefined;
  /** The user chose a point in time or a fixed range. */
  readonly isPast?: boolean;
  readonly busy?: boolean;
  readonly onRefresh?: () => void;
  /** Describes the load of a refresh, if it is considerable. */
  readonly cost?: string | undefined;
  /** Shown in the indicator's panel. */
  readonly details?: ReactNode;
}

export const { useRegister: usePageReading, useAll: usePageReadings } = createRegistry<PageReading>();

interface ReadOnce {
  readonly dataUpdatedAt: number;
  readonly isFetching: boolean;
  readonly refetch: () => unknown;
}

/** Reports a page's query that is not polled, and returns it. */
export function useReadOnce<Query extends ReadOnce>(query: Query): Query {
  const { dataUpdatedAt, isFetching, refetch } = query;
  usePageReading({
    at: dataUpdatedAt > 0 ? consoleTime(dataUpdatedAt) : undefined,
    busy: isFetching,
    onRefresh: () => void refetch(),
  });
  return query;
}
