import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import type { Roots } from './roots';
import type { WatchHistory } from './watch-history';

/** Records that the console may no longer read a watched znode, which hides its stored values. Returns whether that is news. */
export function noteLostAccess(
  cluster: ClusterSettings,
  roots: Roots,
  history: WatchHistory,
  node: string,
): boolean {
  const known = history.known.get(node);
  const watching = roots.covering(node).filter(({ isUnlimited }) => !isUnlimited);
  if (known === null || watching.length === 0 || watching.some(({ hidden }) => hidden.has(node)))
    return false;
  const atMs = clock.now();
  const sinceMs = Math.max(1, Math.min(Number(known.stat.mtime) + history.writer.clock.offsetMs, atMs));
  // The znode may have changed in any way since its last read, so neither side is known.
  const facts = { path: fromChroot(cluster, node), atMs, sinceMs, zxid: 0n, session: 0n };
  history.add([{ kind: 'acl', ...facts, before: undefined, after: null }]);
  // It stays on disk until the history has the change, so that a killed console finds the loss again.
  history.known.stage(node, known);
  return true;
}
