import type { PathPattern } from '@/lib/access/path-pattern';
import { appliesToCluster, type RuleScope } from '@/lib/access/roles';
import type { AccessSettings } from './access-settings';
import type { ClusterSettings } from './settings';

function withChroot(chroot: string, { text, names, isDeep }: PathPattern): PathPattern {
  if (chroot === '') return { text, names, isDeep };
  const above = chroot.slice(1).split('/');
  return { text: chroot + (text === '/' ? '' : text), names: [...above, ...names], isDeep };
}

/**
 * A snapshot may come from any cluster, so all masks apply to it. It has no chroot, so the masks of a cluster with one
 * also apply below that path. A backup has the paths as the cluster showed them.
 */
export function withSnapshotMasks(
  access: AccessSettings,
  id: string,
  clusters: readonly ClusterSettings[],
): AccessSettings {
  const configured = access.masked.filter((rule) => !('isForSnapshot' in rule));
  const added = configured.map((rule): RuleScope & { isForSnapshot: true } => {
    const own = clusters.filter((cluster) => appliesToCluster(rule, cluster.id));
    const chroots = [...new Set(['', ...own.map(({ chroot }) => chroot)])];
    const paths = rule.paths?.flatMap((pattern) => chroots.map((chroot) => withChroot(chroot, pattern)));
    return { clusters: [id], paths: paths ?? null, isForSnapshot: true };
  });
  return { ...access, masked: [...configured, ...added] };
}
