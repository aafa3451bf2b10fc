'use client';

import { parseAsArrayOf, parseAsInteger, parseAsString, parseAsStringLiteral, useQueryStates } from 'nuqs';
import type { MetricRange } from '@/lib/api/metrics';

// A copy of the API's ranges, in order. Importing them would add the schema parser to the bundle.
export const ranges = ['5m', '15m', '1h', '6h', '24h', '7d', '30d'] as const satisfies readonly MetricRange[];

export const views = ['charts', 'timeline'] as const;
export type MetricsView = (typeof views)[number];

export interface MetricsState {
  readonly view: MetricsView;
  /** The kinds of timeline entries to show, or null for all. */
  readonly kinds: string[] | null;
  readonly range: MetricRange;
  /** The end of the range, or null to follow the current time. */
  readonly to: number | null;
  /** The members to show, or null for all. */
  readonly members: string[] | null;
  /** The time pinned in the table of values, or null for the latest values. */
  readonly at: number | null;
  readonly setRange: (range: MetricRange) => void;
  readonly follow: () => void;
  readonly setMembers: (members: string[] | null) => void;
  readonly setAt: (at: number | null) => void;
  readonly setView: (view: MetricsView) => void;
  readonly setKinds: (kinds: string[] | null) => void;
  /** Switches to the charts and pins a time. */
  readonly showCharts: (at: number) => void;
}

export function useMetricsState(): MetricsState {
  const [query, setQuery] = useQueryStates({
    view: parseAsStringLiteral(views).withDefault('charts'),
    kinds: parseAsArrayOf(parseAsString),
    range: parseAsStringLiteral(ranges).withDefault('15m'),
    to: parseAsInteger,
    members: parseAsArrayOf(parseAsString),
    at: parseAsInteger,
  });
  return {
    ...query,
    setRange: (range) => void setQuery({ range }, { history: 'push' }),
    follow: () => void setQuery({ to: null, at: null }, { history: 'push' }),
    setMembers: (members) => void setQuery({ members }),
    setAt: (at) => void setQuery({ at: at === null ? null : Math.round(at) }),
    setView: (view) => void setQuery({ view }, { history: 'push' }),
    setKinds: (kinds) => void setQuery({ kinds }),
    showCharts: (at) => void setQuery({ view: 'charts', at: Math.round(at) }, { history: 'push' }),
  };
}
