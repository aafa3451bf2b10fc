'use client';

import { createContext, createElement, useContext, useMemo, type ReactNode } from 'react';
import { RowStats } from './row-stats';

/** The point in time at which the tree is shown. Past data never changes, so nothing is watched. */
export interface Moment {
  readonly at: number;
  readonly rows: RowStats;
}

const MomentContext = createContext<Moment | null>(null);

/** Returns null for the live tree. */
export const useMoment = (): Moment | null => useContext(MomentContext);

export interface MomentProviderProps {
  readonly cluster: string;
  /** Null for the live tree. */
  readonly at: number | null;
  readonly children?: ReactNode;
}

export function MomentProvider({ cluster, at, children }: MomentProviderProps) {
  const value = useMemo(
    () => (at === null ? null : { at, rows: new RowStats(cluster, () => undefined, at) }),
    [cluster, at],
  );
  return createElement(MomentContext.Provider, { value }, children);
}
