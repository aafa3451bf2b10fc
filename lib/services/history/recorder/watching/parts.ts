import type { RecorderFailure } from '@/lib/api/recorder';
import type { ClusterSettings } from '@/lib/config/settings';
import type { HistoryRoot } from '@/lib/data/history/reader';
import type { RecorderStatus } from '@/lib/data/history/recorder-messages';
import type { Roots } from './roots';
import type { WatchHistory } from './watch-history';
import type { WatchReads } from './watch-reads';

/** The settings and callbacks that a watch recorder gets from its owner. */
export interface WatchRecorderParts {
  readonly cluster: ClusterSettings;
  readonly folder: string;
  /** The recorder's subtrees. None if it runs only for users' watches. */
  readonly subtrees: readonly string[];
  readonly watched: readonly HistoryRoot[];
  /** Called when it has new changes or a new state. */
  readonly status: (status: RecorderStatus) => void;
  readonly failed: (fault: RecorderFailure, reason: string) => void;
}

/** The state of a watch recorder, which the work of each connection shares. */
export interface ScanParts {
  readonly cluster: ClusterSettings;
  readonly roots: Roots;
  readonly history: WatchHistory;
  readonly reads: WatchReads;
}
