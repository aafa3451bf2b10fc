import 'server-only';
import type { AclIdentity } from '@/lib/api/acl-change';
import type { ClusterSettings } from '@/lib/config/settings';
import { walkTree } from '@/lib/data/subtree/walk';
import { hiddenDigest } from '@/lib/protocol/acl';
import { parentPath } from '@/lib/protocol/path';
import { requireVisible } from '@/lib/services/core/access/visibility';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { treeReader } from '@/lib/services/core/clusters/walk';

/** Suggests identities for an ACL entry, from a small sample of znodes. */

/** The limit for each of the three samples: the subtree, the siblings and the top of the tree. */
const sampleZnodes = 100;
const listedChildrenMax = 5_000;
const identitiesMax = 100;

class TooWide extends Error {}

export function readIdentities(cluster: ClusterSettings, path: string): Promise<AclIdentity[]> {
  requirePath(path);
  const visibility = requireVisible(cluster, path);
  const reader = treeReader(cluster, () => false);
  const found = new Map<string, { identity: AclIdentity; count: number }>();
  const expect = (_: string, children: number): void => {
    if (children > listedChildrenMax) throw new TooWide();
  };
  const sample = async (root: string, depth: number): Promise<void> => {
    let taken = 0;
    const skip = (): boolean => ++taken > sampleZnodes;
    const options = { acl: true, withoutSystem: true, visibility, depth, skip, expect };
    for await (const nodes of walkTree(reader, [root], options)) {
      for (const { scheme, id } of nodes.flatMap(({ acl }) => acl ?? [])) {
        if (scheme === 'world' || hiddenDigest([{ scheme, id }]) !== null) continue;
        const key = JSON.stringify([scheme, id]);
        found.set(key, { identity: { scheme, id }, count: (found.get(key)?.count ?? 0) + 1 });
      }
      if (taken >= sampleZnodes) return;
    }
  };
  // The depth of each sample: the siblings, the top of the tree and the subtree.
  // If two have the same root, the deeper one wins.
  const depths = new Map([[parentPath(path), 1] as const, ['/', 2] as const, [path, 8] as const]);
  return withApiErrors(clusterSession(cluster), path, async () => {
    for (const [root, depth] of depths)
      await sample(root, depth).catch((error: unknown) => {
        if (!(error instanceof TooWide)) throw error;
      });
    return [...found.values()]
      .sort((left, right) => right.count - left.count)
      .slice(0, identitiesMax)
      .map(({ identity }) => identity);
  });
}
