import 'server-only';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';

/** Finds znodes that an application writes constantly, such as offsets. A restored value would soon be overwritten. */

const lookBackMs = 10 * 60_000;
/** A znode is busy if other clients wrote it this often within that time. */
const busyWrites = 10;
/** The scan stops after this time, with what it has found. */
const workMs = 2_000;

/** Returns the busy znodes in a subtree, or checks only the path itself. */
export async function busyPaths(
  cluster: ClusterSettings,
  path: string,
  scope: 'own' | 'below',
): Promise<ReadonlySet<string>> {
  const writes = new Map<string, number>();
  const slice = new TimeSlice();
  const began = performance.now();
  const fromMs = clock.now() - lookBackMs;
  const query = { path: fromChroot(cluster, path), scope, kinds: ['set'], fromMs } as const;
  for (const batch of recordedHistoryOf(cluster).find(query)) {
    await slice.yieldIfDue();
    for (const { path: of, thinned, session } of batch)
      if (!isOwnSession(cluster.id, session)) writes.set(of, (writes.get(of) ?? 0) + 1 + thinned);
    if (performance.now() - began > workMs) break;
  }
  const busy = [...writes].filter(([, count]) => count >= busyWrites);
  return new Set(busy.flatMap(([of]) => belowChroot(cluster, of) ?? []));
}
