import 'server-only';
import type { Readable } from 'node:stream';
import { touchesSubtree } from '@/lib/access/roles';
import { BackupError } from '@/lib/data/backup/error';
import { openBackup } from '@/lib/data/backup/read';
import { consoleHost } from '@/lib/config/host';
import type { ClusterSettings } from '@/lib/config/settings';
import { isSign, mayBeCredential } from '@/lib/lenses/secrets';
import { absolutePath } from '@/lib/protocol/path';
import { currentPermissions, requirePermission } from '@/lib/services/core/access/decide';
import { ValueGate } from '@/lib/services/core/redaction/gate';
import { TimeSlice } from '@/lib/data/subtree/time-slice';

/** A backup has the real values. The file itself decides what is masked in it, because the cluster may have changed since. */

type OpenFile = () => Promise<Readable>;

async function* znodesIn(file: OpenFile): AsyncGenerator<{ path: string; hasValue: boolean }[]> {
  const { head, batches } = await openBackup(await file());
  const slice = new TimeSlice();
  for await (const { nodes } of batches) {
    await slice.yieldIfDue();
    yield nodes.map(({ node }) => ({
      path: absolutePath(head.root, node.path),
      hasValue: (node.data ?? '') !== '',
    }));
  }
}

async function signsIn(file: OpenFile): Promise<ReadonlySet<string>> {
  const signs = new Set<string>();
  for await (const batch of znodesIn(file)) for (const { path } of batch) if (isSign(path)) signs.add(path);
  return signs;
}

export function backupGate(cluster: ClusterSettings, file: OpenFile, reveals?: 'all'): ValueGate {
  let signs: Promise<ReadonlySet<string>> | undefined;
  return new ValueGate(cluster, {
    reveals,
    sourceHas: async (path) => (await (signs ??= signsIn(file))).has(path),
  });
}

/** The caller gets the whole file, so they need `reveal` for each masked value in it. `paths` are its subtrees. */
export async function requireRevealed(
  cluster: ClusterSettings,
  file: OpenFile,
  paths: readonly string[],
): Promise<void> {
  const access = currentPermissions(cluster.id);
  if (paths.every((path) => access.below('reveal', path))) return;
  const { masked } = consoleHost().settings.access;
  const below = paths.filter((path) => masked.some((rule) => touchesSubtree(rule, cluster.id, path)));
  requirePermission(cluster, 'reveal', { below });
  const gate = backupGate(cluster, file, 'all');
  try {
    for await (const batch of znodesIn(file))
      for (const { path, hasValue } of batch)
        if (hasValue && mayBeCredential(cluster.chroot, path) && (await gate.hides(path)))
          requirePermission(cluster, 'reveal', { at: [path] });
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    // The rest of a damaged file could contain anything.
    requirePermission(cluster, 'reveal', { below: paths });
  }
}
