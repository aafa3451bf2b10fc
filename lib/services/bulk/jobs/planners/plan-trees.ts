import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { topmost } from '@/lib/data/subtree/roots';
import { aclView } from '@/lib/protocol/acl';
import { requirePath } from '@/lib/services/core/clusters/views';
import { aclHash } from '@/lib/services/core/journal/image';
import { isRecreated, recreatedError } from '@/lib/services/core/journal/recreated';
import { aclTreeCommands, commandListOf } from '@/lib/shell/changes';
import { aclSubtrees, AclWrites } from './acl-writes';
import { expectedReads } from '../planning/expected-reads';
import type { PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { requireExpected, requireNotSystem } from '../planning/request-checks';
import { TreeDeletes } from '../planning/tree-deletes';

/** Plans to delete subtrees, or to set their ACLs. Znodes are streamed, not held in memory. */

async function planDelete(
  cluster: ClusterSettings,
  { paths, czxid }: JobRequestOf<'deleteTree'>,
  plan: PlanBuilder,
): Promise<void> {
  const roots = topmost(paths);
  plan.facts.expected = await expectedReads(cluster, roots, plan);
  const deletes = new TreeDeletes(cluster, plan);
  await plan.visit(cluster, roots, { acl: true, kinds: true }, (node) => {
    plan.facts.read += 1;
    if (node.path === roots[0] && isRecreated(czxid, node.stat)) throw recreatedError(node.path);
    return deletes.addOrKeep(node);
  });
}

async function planAcl(
  cluster: ClusterSettings,
  { paths, acl }: JobRequestOf<'aclTree'>,
  plan: PlanBuilder,
): Promise<void> {
  const wanted = aclHash(acl);
  plan.isNumberedFromZero = true;
  const writes = new AclWrites(cluster, plan);
  await writes.visit(paths, async (node) => {
    if (aclHash(aclView(node.acl)) === wanted) plan.facts.unchanged += 1;
    else await writes.add(node, acl);
  });
}

export const deleteTreePlanner: Planner<JobRequestOf<'deleteTree'>> = {
  needs: ({ id }, { paths }) => [{ cluster: id, paths: topmost(paths), permissions: ['delete'] }],
  async check(cluster, { paths, czxid }) {
    const roots = topmost(paths);
    roots.forEach(requirePath);
    for (const path of roots) requireNotSystem(cluster, path);
    if (czxid !== undefined && paths.length > 1)
      throw new ApiError('BAD_REQUEST', `czxid needs a single path, but there are ${paths.length}.`);
    return requireExpected(cluster, { path: roots[0]!, czxid });
  },
  roots: ({ paths }) => topmost(paths),
  plan: planDelete,
  subtreeCommand: (root) => commandListOf(['deleteall', root]),
};

export const aclTreePlanner: Planner<JobRequestOf<'aclTree'>> = {
  ...aclSubtrees,
  plan: planAcl,
  subtreeCommand: (root, { args: { acl } }) => (acl === undefined ? null : aclTreeCommands(root, acl)),
};
