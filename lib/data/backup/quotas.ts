import type { TreeSource } from '@/lib/data/subtree/source';
import { absolutePath, relativePath } from '@/lib/protocol/path';
import { isLimitsText, limitsName, limitsText, parseLimits, quotaRoot } from '@/lib/protocol/quota';

/** The text of each quota's limits, by the path of the znode that has the quota. */
export type Quotas = ReadonlyMap<string, string>;

/**
 * Reads the quotas at and below `root`. Returns null if some could not be read. `tree` must have no chroot, because
 * quotas are stored outside of it; `root` and the result are relative to `chroot`.
 */
export async function readQuotas(
  tree: TreeSource,
  root: string,
  chroot: string = '/',
): Promise<Quotas | null> {
  const quotas = new Map<string, string>();
  const top = absolutePath(quotaRoot, chroot);
  for await (const nodes of tree.walk([absolutePath(top, root)], { data: true }))
    for (const { path, readable, data } of nodes) {
      if (!readable) return null;
      if (!path.endsWith(limitsName)) continue;
      const text = data?.toString('utf8') ?? '';
      const owner = relativePath(top, path.slice(0, -limitsName.length));
      quotas.set(owner, isLimitsText(text) ? text : limitsText(parseLimits(text)));
    }
  return quotas;
}
