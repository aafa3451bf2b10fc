import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isEphemeral } from '@/lib/protocol/owners';
import { absolutePath, parentPath, pathSuffix } from '@/lib/protocol/path';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import type { Staging } from '../../transfer/staging';
import { aclLoss } from '../checks/losses';
import type { PlanBuilder } from '../planning/plan';
import { TreeDeletes } from '../planning/tree-deletes';

export interface PruneOptions {
  readonly cluster: ClusterSettings;
  /** The destination of the file's root. */
  readonly target: string;
  readonly roots: readonly string[];
  /** Znodes in the file are kept. */
  readonly staging: Staging;
  /** Whether the file itself lists these deletes. If not, what it does not cover or could not read is kept too. */
  readonly isExplicit: boolean;
}

/**
 * Plans to delete subtrees, except for the znodes in the file and their ancestors. Znodes that the console may not read
 * are kept, because their deletion could not be undone.
 */
export async function pruneTrees(
  { cluster, target, roots, staging, isExplicit }: PruneOptions,
  plan: PlanBuilder,
): Promise<void> {
  const { acls, parents } = await plan.checksOf(cluster.id);
  const deletes = new TreeDeletes(cluster, plan);
  const client = clusterSession(cluster).use();
  const isUnread = (at: string): boolean => !isExplicit && (!staging.isUnreadKnown || staging.isUnread(at));
  const { scope } = staging;
  const covered = (root: string): string[] =>
    scope.within(pathSuffix(target, root)).roots.map((path) => absolutePath(root, path));
  const isExcluded = (path: string): boolean => !isExplicit && scope.isExcluded(pathSuffix(target, path));
  // The top of an excluded subtree is visited, so that its ancestors are kept.
  const skip = (path: string): boolean =>
    client.isSystem(path) || (path !== target && isExcluded(parentPath(path)));
  await plan.visit(
    cluster,
    isExplicit ? roots : roots.flatMap(covered),
    { acl: true, kinds: true, skip },
    async (node) => {
      const { path, place, stat, acl, readable } = node;
      if (isExcluded(path)) return deletes.keep(place);
      const at = pathSuffix(target, path);
      const loss = readable && (await acls.mayRead(path, acl)) ? aclLoss(acl) : 'unreadable';
      const isKept = path === '/' || (!isExplicit && path === target) || staging.has(at);
      // Files do not contain the ephemerals of live sessions, so a missing one is not a reason to delete it.
      const isLive = !isExplicit && stat !== null && isEphemeral(stat.ephemeralOwner);
      if (stat !== null && !isKept && loss === null && !isUnread(at) && !isLive) {
        if (isEphemeral(stat.ephemeralOwner)) plan.noteEphemeral(path, stat.ephemeralOwner);
        return deletes.add(node);
      }
      deletes.keep(place);
      if (stat?.numChildren !== 0) parents.noteExisting(path, node);
      // Its children are missing from the plan, even though it is kept.
      if (isKept && node.isTooWide !== true) return;
      if (isLive) plan.skip(path, 'ephemeral');
      else if (node.isTooWide === true) plan.skip(path, 'tooWide');
      else if (!isUnread(at)) plan.skip(path, loss === 'aclHidden' ? loss : 'unreadable');
      // Paths that the file lists as unread were already reported.
      else if (!staging.isNamedUnread(at)) plan.skip(path, 'unread');
    },
  );
}
