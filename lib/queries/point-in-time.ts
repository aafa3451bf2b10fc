'use client';

import { createContext, createElement, useContext, useEffect, useMemo, type ReactNode } from 'react';
import { onValuesOutdated } from './outdated-values';
import { RowStats } from './row-stats';

/** The point in time at which the tree is shown. Past data never changes, so nothing is watched. */
export interface ShownPointInTime {
  readonly at: number;
  readonly rows: RowStats;
}

const PointInTimeContext = createContext<ShownPointInTime | null>(null);

/** Returns null for the live tree. */
export const usePointInTime = (): ShownPointInTime | null => useContext(PointInTimeContext);

export interface PointInTimeProviderProps {
  readonly cluster: string;
  /** Null for the live tree. */
  readonly at: number | null;
  readonly children?: ReactNode;
}

export function PointInTimeProvider({ cluster, at, children }: PointInTimeProviderProps) {
  const value = useMemo(
    () => (at === null ? null : { at, rows: new RowStats(cluster, () => undefined, at) }),
    [cluster, at],
  );
  useEffect(() => (value === null ? undefined : onValuesOutdated(value.rows.forgetValues)), [value]);
  return createElement(PointInTimeContext.Provider, { value }, children);
}
