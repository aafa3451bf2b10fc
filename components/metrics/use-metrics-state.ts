'use client';

import {
  createParser,
  parseAsArrayOf,
  parseAsInteger,
  parseAsString,
  parseAsStringLiteral,
  useQueryStates,
} from 'nuqs';
import { useState } from 'react';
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

export function shownRange({ range, from, to }: Pick<MetricsState, 'range' | 'from' | 'to'>): TimeRange {
  const end = Math.round(to ?? consoleTime(Date.now()));
  return { from: from ?? end - lengthOf(range), to: end };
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
  /** The pinned time, or null for the latest values. */
  readonly at: number | null;
  readonly selected: TimeRange | null;
  /** The id of the chart in which the user last selected or pinned. */
  readonly origin: string | null;
  /** Whether the causes of the selection, or else of the whole range, are shown. */
  readonly hasCauses: boolean;
  /** The id of the latency chart's tab, or null for the first. */
  readonly latency: string | null;
  readonly keys: readonly ChartedKey[];
  /** The id of the enlarged chart. */
  readonly chart: string | null;
  readonly zoomBetween: (one: number, other: number) => void;
  /** Zooms around the pinned time if there is one, and otherwise around the middle. */
  readonly zoomBy: (factor: number, drawn: TimeRange) => void;
  /** Selects a period. A live range is frozen at `end` until the causes are closed, so that the selection stays in view. */
  readonly select: (one: number, other: number, end: number, origin: string) => void;
  readonly zoomToSelection: () => void;
  readonly showCauses: () => void;
  readonly closeCauses: () => void;
  readonly setLatency: (id: string) => void;
  /** Shows exactly this range. */
  readonly setZoom: (zoom: TimeRange) => void;
  /** Returns to the range before the first zoom. */
  readonly resetZoom: () => void;
  readonly setKeys: (keys: readonly ChartedKey[]) => void;
  readonly enlarge: (chart: string | null) => void;
  /** Shows this range up to the current time. */
  readonly setRange: (range: MetricRange) => void;
  readonly setMembers: (members: string[] | null) => void;
  readonly setAt: (at: number, origin?: string) => void;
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
    selected: parseAsZoom,
    latency: parseAsString,
  });
  const [origin, setOrigin] = useState<string | null>(null);
  // A link to an exact range is usually about an incident, so it opens with the causes.
  const [wantsCauses, setWantsCauses] = useState(zoom !== null);
  const [stoppedAt, setStoppedAt] = useState<number | null>(null);
  const unselected = { selected: null, to: query.to === stoppedAt ? null : query.to };
  const between = (one: number, other: number) => zoomBetween(one, other, consoleTime(Date.now()));
  const setZoom = (next: TimeRange | null) => void setQuery({ ...unselected, zoom: next }, push);
  return {
    ...query,
    from: zoom?.from ?? null,
    to: zoom?.to ?? query.to,
    keys,
    origin,
    hasCauses: wantsCauses || query.selected !== null || query.at !== null,
    zoomBetween: (one, other) => setZoom(between(one, other)),
    zoomBy(factor, { from, to }) {
      const centre = query.at !== null && query.at >= from && query.at <= to ? query.at : (from + to) / 2;
      const halfMs = ((to - from) * factor) / 2;
      setZoom(between(centre - halfMs, centre + halfMs));
    },
    select(one, other, end, chart) {
      const to = query.to ?? (zoom === null ? Math.round(end) : null);
      if (query.to === null) setStoppedAt(to);
      setOrigin(chart);
      void setQuery({ selected: zoomBetween(one, other, end), at: null, to }, push);
    },
    zoomToSelection() {
      setWantsCauses(true);
      setZoom(query.selected);
    },
    showCauses: () => setWantsCauses(true),
    closeCauses() {
      setWantsCauses(false);
      setOrigin(null);
      void setQuery({ ...unselected, at: null });
    },
    setLatency: (latency) => void setQuery({ latency }),
    setZoom,
    resetZoom: () => setZoom(null),
    setKeys,
    enlarge: (chart) => void setQuery({ chart }, chart === null ? {} : push),
    setRange(range) {
      if (zoom !== null) setWantsCauses(false);
      void setQuery({ range, zoom: null, to: null, at: null, selected: null }, push);
    },
    setMembers: (members) => void setQuery({ members }),
    setAt(at, chart) {
      setOrigin(chart ?? null);
      void setQuery({ at: Math.round(at), selected: null });
    },
    setView: (view) => void setQuery({ view }, push),
    setKinds: (kinds) => void setQuery({ kinds }),
    showCharts: (at) => void setQuery({ view: 'charts', at: Math.round(at), selected: null }, push),
  };
}
