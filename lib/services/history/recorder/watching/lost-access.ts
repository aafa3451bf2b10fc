import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Roots } from './roots';
import type { WatchHistory } from './watch-history';

/** The znode may have changed in any way since its last read, and its watches have lost it. Returns whether any had it. */
export function noteLostAccess(
  _cluster: ClusterSettings,
  roots: Roots,
  history: WatchHistory,
  node: string,
): boolean {
  const known = history.known.get(node);
  if (known === null || !roots.covering(node).some((root) => root.sizes.has(node))) return false;
  const sinceMs = Math.min(Number(known.stat.mtime) + history.writer.clock.offsetMs, clock.now());
  history.addGap(node, Math.max(sinceMs, 1), undefined);
  return true;
}
