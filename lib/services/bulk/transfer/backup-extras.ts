import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { readQuotas } from '@/lib/data/backup/quotas';
import type { BackupExtras } from '@/lib/data/backup/write';
import type { TreeSource } from '@/lib/data/subtree/source';

/** Reads what a backup or an export holds besides values and ACLs. */
export async function readBackupExtras(
  cluster: ClusterSettings,
  tree: TreeSource,
  root: string,
  sight?: Visibility,
): Promise<BackupExtras> {
  const hasKinds = tree.origin.source === 'recorder';
  // The console does not read outside of a chroot, where the quotas are.
  const quotas = cluster.chroot === '' ? await readQuotas(tree, root) : null;
  if (quotas === null || sight === undefined) return { hasKinds, quotas };
  // As on the tree page, a quota is shown only to users who may read its whole subtree.
  return { hasKinds, quotas: new Map([...quotas].filter(([path]) => sight.seesBelow(path))) };
}
