import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { isEphemeral } from '@/lib/protocol/owners';
import { pathBelow } from '@/lib/data/backup/write';
import type { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { walk } from '@/lib/services/core/clusters/walk';
import type { Staging } from '../transfer/staging';
import { aclLoss } from './losses';
import type { PlanBuilder } from './plan';
import { TreeDeletes } from './tree-deletes';

export interface Pruned {
  readonly cluster: ClusterSettings;
  /** Where the file's root goes. */
  readonly target: string;
  readonly roots: readonly string[];
  /** What the file has stays. */
  readonly staging: Staging;
  /** Whether the file asks for it itself; else what its export could not read stays too. */
  readonly isAsked: boolean;
}

/**
 * Deletes subtrees but for what the file has, and all above that. What the console may not read stays: its deletion could not be
 * undone.
 */
export async function pruneTrees(
  { cluster, target, roots, staging, isAsked }: Pruned,
  acls: PlannedAcls,
  plan: PlanBuilder,
): Promise<void> {
  const deletes = new TreeDeletes(cluster, acls, plan);
  const client = clusterSession(cluster).use();
  const isUnread = (at: string): boolean => !isAsked && (!staging.isUnreadKnown || staging.isUnread(at));
  await walk(cluster, roots, {
    wants: { acl: true },
    cancelled: plan.cancelled,
    skip: (path) => client.isSystem(path),
    async visit(nodes) {
      for (const node of nodes) {
        const { path, place, stat, acl, readable } = node;
        const at = pathBelow(path, target);
        const loss = readable && (await acls.mayRead(path, acl)) ? aclLoss(acl) : 'unreadable';
        const isKept = path === '/' || (!isAsked && path === target) || staging.has(at);
        // No file has those of living sessions, so that it lacks one says nothing.
        const isLive = !isAsked && stat !== null && isEphemeral(stat.ephemeralOwner);
        if (stat !== null && !isKept && loss === null && !isUnread(at) && !isLive) {
          if (isEphemeral(stat.ephemeralOwner)) plan.ephemeral(path, stat.ephemeralOwner);
          await deletes.add(node);
          continue;
        }
        deletes.keep(place);
        acls.note(path, acl);
        if (isKept) continue;
        if (isLive) plan.leave(path, 'ephemeral');
        else if (!isUnread(at)) plan.leave(path, loss === 'aclHidden' ? loss : 'unreadable');
        // What the file names is told already.
        else if (!staging.isNamedUnread(at)) plan.leave(path, 'unread');
      }
    },
  });
}
