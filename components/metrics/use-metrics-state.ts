'use client';

import {
  createParser,
  parseAsArrayOf,
  parseAsInteger,
  parseAsString,
  parseAsStringLiteral,
  useQueryStates,
} from 'nuqs';
import type { MetricRange } from '@/lib/api/metrics';
import { consoleTime } from '@/lib/base/console-clock';
import { dayMs, hourMs, minuteMs } from '@/lib/base/duration';
import type { TimeRange } from './chart-data';
import type { ChartedKey } from './charted-keys';
import { useChartedKeys } from './use-charted-keys';
import { parseZoom, zoomBetween, zoomText } from './zoom';

// A copy of the API's ranges, in order. Importing them would add the schema parser to the bundle.
export const ranges = ['5m', '15m', '1h', '6h', '24h', '7d', '30d'] as const satisfies readonly MetricRange[];

export function lengthOf(range: MetricRange): number {
  return Number.parseInt(range, 10) * (range.endsWith('m') ? minuteMs : range.endsWith('h') ? hourMs : dayMs);
}

export const views = ['charts', 'timeline'] as const;
type MetricsView = (typeof views)[number];

export interface MetricsState {
  readonly view: MetricsView;
  /** The kinds of timeline entries to show, or null for all. */
  readonly kinds: string[] | null;
  readonly range: MetricRange;
  /** The start of the range while zoomed, and otherwise null. */
  readonly from: number | null;
  /** The end of the range, or null to follow the current time. */
  readonly to: number | null;
  /** The members to show, or null for all. */
  readonly members: string[] | null;
  /** The time pinned in the table of values, or null for the latest values. */
  readonly at: number | null;
  readonly keys: readonly ChartedKey[];
  /** The id of the enlarged chart. */
  readonly chart: string | null;
  readonly zoomBetween: (one: number, other: number) => void;
  /** Shows exactly this range. */
  readonly setZoom: (zoom: TimeRange) => void;
  /** Returns to the range before the first zoom. */
  readonly resetZoom: () => void;
  readonly setKeys: (keys: readonly ChartedKey[]) => void;
  readonly enlarge: (chart: string | null) => void;
  readonly setRange: (range: MetricRange) => void;
  readonly follow: () => void;
  readonly setMembers: (members: string[] | null) => void;
  readonly setAt: (at: number | null) => void;
  readonly setView: (view: MetricsView) => void;
  readonly setKinds: (kinds: string[] | null) => void;
  /** Switches to the charts and pins a time. */
  readonly showCharts: (at: number) => void;
}

const parseAsZoom = createParser({
  parse: parseZoom,
  serialize: zoomText,
  eq: (left, right) => zoomText(left) === zoomText(right),
});
const push = { history: 'push' } as const;

export function useMetricsState(cluster: string): MetricsState {
  const [keys, setKeys] = useChartedKeys(cluster);
  const [{ zoom, ...query }, setQuery] = useQueryStates({
    view: parseAsStringLiteral(views).withDefault('charts'),
    kinds: parseAsArrayOf(parseAsString),
    range: parseAsStringLiteral(ranges).withDefault('15m'),
    to: parseAsInteger,
    members: parseAsArrayOf(parseAsString),
    at: parseAsInteger,
    zoom: parseAsZoom,
    chart: parseAsString,
  });
  return {
    ...query,
    from: zoom?.from ?? null,
    to: zoom?.to ?? query.to,
    keys,
    zoomBetween: (one, other) =>
      void setQuery({ zoom: zoomBetween(one, other, consoleTime(Date.now())) }, push),
    setZoom: (next) => void setQuery({ zoom: next }, push),
    resetZoom: () => void setQuery({ zoom: null }, push),
    setKeys,
    enlarge: (chart) => void setQuery({ chart }, chart === null ? {} : push),
    setRange: (range) => void setQuery({ range, zoom: null }, push),
    follow: () => void setQuery({ to: null, at: null, zoom: null }, push),
    setMembers: (members) => void setQuery({ members }),
    setAt: (at) => void setQuery({ at: at === null ? null : Math.round(at) }),
    setView: (view) => void setQuery({ view }, push),
    setKinds: (kinds) => void setQuery({ kinds }),
    showCharts: (at) => void setQuery({ view: 'charts', at: Math.round(at) }, push),
  };
}
