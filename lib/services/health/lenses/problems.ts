import 'server-only';
import type { System } from '@/lib/base/systems';
import type { ClusterSettings } from '@/lib/config/settings';
import { localize } from '@/lib/i18n/localize';
import type { LocalizedText } from '@/lib/lenses/lens';
import { affects } from '@/lib/lenses/unread';
import { unreadClause } from '@/lib/lenses/unread-notes';
import { nodeName, parentPath } from '@/lib/protocol/path';
import { clusterLenses } from './rounds';
import type { SeenRoot } from './seen-root';
import type { SystemFinding } from './system-findings';

/** The lens findings that need action. They become problems of the cluster. */

export const systemFindings = (cluster: ClusterSettings): readonly SystemFinding[] =>
  clusterLenses.made(cluster.id)?.findings ?? [];

function whyRootUnchecked(root: SeenRoot, from: readonly string[] | null): LocalizedText | null {
  const { path, report, fault, isPending } = root;
  if (fault !== null || report === null) return fault;
  const isAffected = affects(report.facts.length === 0 ? undefined : (from ?? undefined));
  const unread = report.unread.filter((one) => isAffected(one.path));
  if (unread.length > 0) return unreadClause(path, unread);
  // A service's znode disappears with its last instance, and only the earlier process remembered it.
  const gone = from?.find((at) => parentPath(at) === path && report.memory?.has(nodeName(at)) === false);
  if (gone !== undefined) return localize('unread.gone', { path: gone });
  return isPending ? localize('whyUnchecked.notYet') : null;
}

/** For an alert from before a restart: says why the readings since then cannot show that it is over. */
export function whySystemUnchecked(
  cluster: ClusterSettings,
  system: System,
  from: readonly string[] | null,
): LocalizedText | null {
  const lenses = clusterLenses.made(cluster.id);
  if (lenses?.hasRead !== true) return localize('whyUnchecked.notYet');
  const own = lenses.list().filter(({ lens }) => lens.system === system);
  const isAffected = affects(from ?? undefined);
  const candidates = own.length > 0 ? own : lenses.list().filter(({ isRecognised }) => !isRecognised);
  const [why = null] = candidates
    .filter(({ path }) => isAffected(path))
    .flatMap((root) => lenses.whyOutdated(root) ?? whyRootUnchecked(root, from) ?? []);
  // An ACL may now hide the root from the scan.
  const hidden = lenses.roots.unsearched.filter(({ path, reason }) => reason === 'acl' && isAffected(path));
  return why ?? (own.length === 0 && hidden.length > 0 ? localize('whyUnchecked.withheld') : null);
}
