import 'server-only';
import type { Visibility } from '@/lib/access/visibility';
import type { ClusterSettings } from '@/lib/config/settings';
import { readFingerprints } from '@/lib/data/backup/anchors';
import { readQuotas } from '@/lib/data/backup/quotas';
import type { BackupExtras } from '@/lib/data/backup/write';
import type { TreeSource } from '@/lib/data/subtree/source';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';

/** Reads what a backup or an export holds besides values and ACLs. */
export async function readBackupExtras(
  cluster: ClusterSettings,
  tree: TreeSource,
  root: string,
  visibility?: Visibility,
): Promise<BackupExtras> {
  // An opened backup lacks what its file lacks.
  const notes = openedSnapshot(cluster)?.facts.notes.map(({ kind }) => kind) ?? [];
  const hasKinds = tree.origin.source === 'recorder' && !notes.includes('noKinds');
  // The console does not read outside of a chroot, where the quotas are.
  const quotas = cluster.chroot === '' && !notes.includes('noQuotas') ? await readQuotas(tree, root) : null;
  const fingerprints = await readFingerprints(tree, root, cluster.members);
  if (quotas === null || visibility === undefined) return { hasKinds, fingerprints, quotas };
  // As on the tree page, a quota is shown only to users who may read its whole subtree.
  return {
    hasKinds,
    fingerprints,
    quotas: new Map([...quotas].filter(([path]) => visibility.seesBelow(path))),
  };
}
