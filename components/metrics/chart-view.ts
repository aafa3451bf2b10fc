import type { MetricsResponse } from '@/lib/api/metrics';
import type { TimelineEntry } from '@/lib/api/timeline';
import type { Store } from '@/lib/base/store';
import type { TimeRange } from './chart-data';
import type { StallBand } from './stalls';
import type { MetricsState } from './use-metrics-state';

/** What all charts of the Metrics page share. */
export interface ChartView {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly cursor: CursorStore;
  readonly range: TimeRange;
  readonly events: readonly TimelineEntry[];
  readonly stalls: readonly StallBand[];
  /** The pinned time, if it is within the range. */
  readonly held: number | null;
  readonly shown: readonly string[];
  /** The samples that figures are read from: those of the range while a time is pinned, and otherwise the present ones. */
  readonly figures: Pick<MetricsResponse, 'times' | 'members'>;
}

/** Holds the time under the pointer. All chart headings share it, and no chart is redrawn when it changes. */
export type CursorStore = Store<number | null>;
