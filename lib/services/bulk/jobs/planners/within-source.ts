import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isWithin } from '@/lib/protocol/path';
import { distinctionTest } from '@/lib/services/core/assignment/doubts';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { ensembleRegistry } from '@/lib/services/core/databases/ensembles';
import { serveSideBySide } from '@/lib/services/core/identity/visits';
import type { RootPair } from '../items/pairs';

/** Recognises a destination inside its own source, also if two entries with different chroots lead to one ensemble. */

/** An ensemble that was restored from another one has the same znodes, but other members. */
async function areDistinct(source: ClusterSettings, target: ClusterSettings): Promise<boolean> {
  const { ensembles } = ensembleRegistry();
  const [one, other] = [source, target].map(({ id }) => ensembles.find(({ key }) => key === id));
  if (one !== undefined && other !== undefined && distinctionTest(ensembles)(one, other)) return true;
  return serveSideBySide(source, target);
}

function statAt(cluster: ClusterSettings, fullPath: string) {
  const session = clusterSession(cluster);
  const path = belowChroot(cluster, fullPath)!;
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
  const one = await statAt(source, shared);
  const other = await statAt(target, shared);
  if (one === null || other === null) return false;
  const isAlike =
    one === 'hidden' || other === 'hidden' || (one.czxid === other.czxid && one.ctime === other.ctime);
  return isAlike && !(await areDistinct(source, target));
}
