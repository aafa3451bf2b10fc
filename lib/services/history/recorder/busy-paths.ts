import 'server-only';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { clusterHistory } from '@/lib/services/core/journal/recorded-history';
import { Turn } from '@/lib/services/core/meter/turn';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';

/** Znodes that an application writes all the time, such as offsets: what is written back there is soon overwritten. */

const lookBackMs = 10 * 60_000;
/** Writes of others within that time. */
const busyWrites = 10;
/** What was found until then has to do. */
const workMs = 2_000;

/** Those at and below the path, or of the path alone. */
export async function busyPaths(
  cluster: ClusterSettings,
  path: string,
  scope: 'own' | 'below',
): Promise<ReadonlySet<string>> {
  const writes = new Map<string, number>();
  const turn = new Turn();
  const began = performance.now();
  const fromMs = clock.now() - lookBackMs;
  const query = { path: fromChroot(cluster, path), scope, kinds: ['set'], fromMs } as const;
  for (const some of clusterHistory(cluster).find(query)) {
    await turn.giveWay();
    for (const { path: of, thinned, session } of some)
      if (!isOwnSession(cluster.id, session)) writes.set(of, (writes.get(of) ?? 0) + 1 + thinned);
    if (performance.now() - began > workMs) break;
  }
  const busy = [...writes].filter(([, count]) => count >= busyWrites);
  return new Set(busy.flatMap(([of]) => belowChroot(cluster, of) ?? []));
}
