import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { JobRequestOf } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import { topmost } from '@/lib/data/subtree/roots';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { identitiesOf } from '@/lib/services/core/acls/identities';
import { permissionsLostUnder, aclMayGrant } from '@/lib/services/core/acls/lockout';
import { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { aclHash } from '@/lib/services/core/journal/image';
import { isRecreated, recreatedError } from '@/lib/services/core/journal/recreated';
import { aclTreeCommands, commandListOf } from '@/lib/shell/changes';
import { expectedReads } from './expected-reads';
import { aclLoss } from './losses';
import { zxidsOf, type PlanBuilder } from './plan';
import type { Planner } from './planner';
import { isSystem, requireExists, requireExpected, requireNotSystem } from './request-checks';
import { TreeDeletes } from './tree-deletes';

/** Plans to delete subtrees, or to set their ACLs. Znodes are streamed, not held in memory. */

async function planDelete(
  cluster: ClusterSettings,
  { paths, czxid }: JobRequestOf<'deleteTree'>,
  plan: PlanBuilder,
): Promise<void> {
  const roots = topmost(paths);
  plan.facts.expected = await expectedReads(cluster, roots, plan);
  const deletes = new TreeDeletes(cluster, await PlannedAcls.of(cluster, await plan.treeOf(cluster)), plan);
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
  const roots = topmost(paths);
  plan.facts.expected = await expectedReads(cluster, roots, plan);
  const client = clusterSession(cluster).use();
  const identities = await identitiesOf(cluster, client);
  const wanted = aclHash(acl);
  plan.facts.lockout = permissionsLostUnder(aclOf(acl), identities);
  const skip = (path: string): boolean => {
    const isSkipped = client.isSystem(path);
    if (isSkipped) plan.skip(path, 'system');
    return isSkipped;
  };
  await plan.visit(cluster, roots, { acl: true, skip }, ({ path, stat, acl: now, isTooWide }) => {
    plan.facts.read += 1;
    if (isTooWide === true) plan.skip(path, 'tooWide');
    else if (stat === null || now === null) plan.skip(path, 'unreadable');
    else if (aclHash(aclView(now)) === wanted) plan.facts.unchanged += 1;
    else {
      if (!aclMayGrant(now, 'ADMIN', identities)) plan.noteDenied(path);
      const args = { version: stat.aversion, acl, ...zxidsOf(stat) };
      plan.add({ cluster: cluster.id, op: 'acl', path, args });
      const loss = aclLoss(now);
      if (loss !== null) plan.noteLoss(path, loss);
    }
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
  needs: ({ id }, { paths }) => [{ cluster: id, paths: topmost(paths), permissions: ['acl'] }],
  async check(cluster, { paths }) {
    const roots = topmost(paths);
    roots.forEach(requirePath);
    // Unlike a deletion, this job may begin at /.
    if (roots.some((path) => isSystem(cluster, path)))
      for (const path of roots) requireNotSystem(cluster, path);
    return requireExists(cluster, roots[0]!);
  },
  roots: ({ paths }) => topmost(paths),
  plan: planAcl,
  subtreeCommand: (root, { args: { acl } }) => (acl === undefined ? null : aclTreeCommands(root, acl)),
};
