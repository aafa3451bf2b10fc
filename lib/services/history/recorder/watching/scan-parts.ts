import type { ClusterSettings } from '@/lib/config/settings';
import type { Roots } from './roots';
import type { WatchHistory } from './watch-history';
import type { WatchReads } from './watch-reads';

/** The state of a watch recorder, which the work of each connection shares. */
export interface ScanParts {
  readonly cluster: ClusterSettings;
  readonly roots: Roots;
  readonly history: WatchHistory;
  readonly reads: WatchReads;
}
