import type { NodeResponse } from '@/lib/api/znodes';
import type { RowStats } from './row-stats';
import { nodeDiffers } from './stat-compare';

/** Without a watch, a row's value counts as current for this long. */
const unwatchedMs = 10_000;

/** Returns a znode that was read for its row, unless it is known to have changed since, or may well have. */
export function knownNode(rows: RowStats, path: string, isWatched: boolean): NodeResponse | undefined {
  const cached = rows.details.value(path);
  const node = cached?.value.node;
  const stat = rows.get(path)?.stat;
  if (!cached || !node || !stat || node.dataOmitted !== null || nodeDiffers(node.stat, stat))
    return undefined;
  const isRecent = isWatched || performance.now() - cached.readAt < unwatchedMs;
  return isRecent && cached.refreshes === rows.refreshes ? { ...node, stat } : undefined;
}
