'use client';

import type { TimelineEntry } from '@/lib/api/timeline';
import { useRefreshChoice } from '@/lib/queries/refresh';
import { useTimeline } from '@/lib/queries/timeline';
import type { CursorStore } from '../cursor';
import type { MetricsState } from '../use-metrics-state';
import { Strip } from './strip';

export interface EventStripProps {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly cursor: CursorStore;
  /** The time range of the charts below. */
  readonly range: { readonly from: number; readonly to: number };
}

/** Shows events above the charts and shares their cursor. Hidden if there are no events. */
export function EventStrip({ cluster, state, cursor, range: { from, to } }: EventStripProps) {
  const { data } = useTimeline(cluster, { ...state, refresh: useRefreshChoice() });
  if (data === undefined) return null;
  const overlapsRange = ({ at, until, lasts }: TimelineEntry) => at <= to && (lasts || (until ?? at) >= from);
  return (
    <Strip
      timeline={{ from, to, entries: data.entries.filter(overlapsRange) }}
      cursor={cursor}
      held={state.at}
      onChoose={({ at }) => state.setAt(at)}
    />
  );
}
