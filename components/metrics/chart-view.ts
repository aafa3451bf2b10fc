import type { MemberLineStyle, TimeRange } from './chart-data';
import type { CursorStore } from './cursor';
import type { MetricsState } from './use-metrics-state';

/** What all charts of the Metrics page share. */
export interface ChartView {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly cursor: CursorStore;
  readonly range: TimeRange;
  readonly marks: readonly number[];
  /** The pinned time, if it is within the range. */
  readonly held: number | null;
  /** Returns the leader at a time, or for null at the end of the range. */
  readonly leaderAt: (at: number | null) => string | null;
  /** All members, including hidden ones. */
  readonly styles: readonly MemberLineStyle[];
  readonly shown: readonly string[];
}
