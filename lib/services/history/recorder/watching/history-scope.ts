import 'server-only';
import { isConnectionFault } from '@/lib/client/faults';
import type { ClusterSettings } from '@/lib/config/settings';
import { walkTree } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { treeReader } from '@/lib/services/core/clusters/walk';
import type { WatchReads } from './watch-reads';

/** The subject of an upcoming history query: znodes with their Stats, or a subtree. */
export type HistoryScope =
  | { readonly stats: readonly { readonly path: string; readonly stat: Stat | null }[] }
  | { readonly below: string };

/** Queues the reads that a query needs: of its pending events, and of new ACLs. Returns false if that is not possible. */
export async function checkScope(
  cluster: ClusterSettings,
  session: ClusterSession,
  reads: WatchReads,
  checked: HistoryScope,
  isOn: () => boolean,
): Promise<boolean> {
  // A page waits for this, so it does not slow down like a scan.
  const reader = { run: treeReader(cluster, () => !isOn()).run, reads: pacesOf(cluster).reads };
  const batches = 'stats' in checked ? [checked.stats] : walkTree(reader, [checked.below], {});
  try {
    for await (const nodes of batches) {
      // These were read in another session. The events that they reflect arrive before this reply.
      await session.use().sync('/');
      if (!isOn()) return false;
      for (const { path, stat } of nodes) if (stat !== null) reads.check(path, stat);
    }
    if ('below' in checked) await session.use().sync('/');
    return true;
  } catch (error) {
    if (isConnectionFault(error)) return false;
    throw error;
  }
}
