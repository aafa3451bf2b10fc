import 'server-only';
import { fullVisibility, type Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { isWithin } from '@/lib/protocol/path';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';

/** Returns the test for znodes with descendants that roles may hide, or that an opened backup may lack. */
export function partialTestOf(
  cluster: ClusterSettings,
  visibility: Visibility = fullVisibility,
): (path: string) => boolean {
  const whole = openedSnapshot(cluster)?.facts.wholeSubtrees;
  return (path) => !visibility.seesBelow(path) || whole?.some((root) => isWithin(path, root)) === false;
}
