import 'server-only';
import { ApiError } from '@/lib/api/errors';
import { parentsMax } from '@/lib/api/limits';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import { partsOf } from '@/lib/services/core/journal/image';
import { isEphemeral } from '@/lib/protocol/owners';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { savedParentOf, type SavedParent } from '../store/saved-parents';
import { expiringKindOf, type ItemChecks } from './item-checks';
import type { ParentState } from './parent-states';

/** Finds the parents that a create needs. Members delete a container once it is empty, before or after the plan. */

/** Returns the missing ancestors, topmost first. Null if one of them is left out of the plan, or is ephemeral. */
export async function missingParentsOf(
  { parents }: ItemChecks,
  path: string,
  isSkipped: (path: string) => boolean,
): Promise<string[] | null> {
  const missing: string[] = [];
  for (let at = parentPath(path); ; at = parentPath(at)) {
    const { is, stat } = await parents.at(at);
    if (is !== 'missing') return stat !== null && isEphemeral(stat.ephemeralOwner) ? null : missing;
    if (at === '/' || isSkipped(at)) return null;
    if (missing.unshift(at) > parentsMax) {
      const details = { path, limit: parentsMax };
      throw new ApiError('TOO_MANY', `More than ${parentsMax} znodes above ${path} are missing.`, details);
    }
  }
}

/** Members report every container as persistent, so without the recorder any znode may be one. */
async function mayExpire(checks: ItemChecks, state: ParentState): Promise<boolean> {
  if (state.is !== 'existing' || state.stat === null) return false;
  if (checks.tree.origin.source === 'recorder') return expiringKindOf(state) !== undefined;
  return state.stat.cversion > 0 && checks.canCreate({ kind: 'container' });
}

/** Returns the ancestors that members may delete before the create runs, topmost first. */
export async function expiringParentsOf(checks: ItemChecks, path: string): Promise<SavedParent[]> {
  const expiring: SavedParent[] = [];
  for (let at = parentPath(path); at !== '/' && !isSystem(at); at = parentPath(at)) {
    const state = await checks.parents.at(at);
    // An ancestor expires after its only child.
    if (state.children > Math.min(1, expiring.length) || !(await mayExpire(checks, state))) break;
    const [node] = await readZnodes(checks.tree, [at], { acl: true, data: true });
    const saved = node && savedParentOf(at, partsOf(node), expiringKindOf(state));
    if (!saved) break;
    expiring.unshift(saved);
  }
  return expiring;
}
