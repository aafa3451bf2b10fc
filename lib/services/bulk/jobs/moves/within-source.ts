import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isWithin } from '@/lib/protocol/path';
import { areInDoubt } from '@/lib/services/core/assignment/ensemble';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import type { RootPair } from './pairs';

/** Recognises a destination inside its own source, also if two entries with different chroots lead to one ensemble. */

/** An ensemble that was restored from another one has the same znodes, but other members. */
function areKnownToDiffer(...clusters: readonly ClusterSettings[]): boolean {
  const [one, other] = clusters.map(({ id }) => ensembleRegistry().ensembles.find(({ key }) => key === id));
  if (one?.isChecked !== true || other?.isChecked !== true) return false;
  return one.family !== other.family && !areInDoubt(one, other);
}

function statAt(cluster: ClusterSettings, fullPath: string) {
  const [session, path] = [clusterSession(cluster), belowChroot(cluster, fullPath)!];
  return withApiErrors(session, path, () => shownStat(session.use(), path));
}

export async function isWithinSource(
  source: ClusterSettings,
  target: ClusterSettings,
  pair: RootPair,
): Promise<boolean> {
  const from = fromChroot(source, pair.from);
  if (!isWithin(fromChroot(target, pair.to), from)) return false;
  if (source.id === target.id) return true;
  // Both entries can read the source's root, or else the target's chroot, which is then below it.
  const shared = belowChroot(target, from) === null ? target.chroot : from;
  const [one, other] = [await statAt(source, shared), await statAt(target, shared)];
  if (one === null || other === null || areKnownToDiffer(source, target)) return false;
  return one === 'hidden' || other === 'hidden' || (one.czxid === other.czxid && one.ctime === other.ctime);
}
