import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { topmost } from '@/lib/data/subtree/roots';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { requirePath } from '@/lib/services/core/clusters/views';
import { expectedReads } from '../planning/expected-reads';
import { zxidsOf, type PlanBuilder } from '../planning/plan';
import type { Planner } from '../planning/planner';
import { isSystem, requireExists } from '../planning/request-checks';

/** The parts that all jobs share which set the ACLs of subtrees. */

export interface ZnodeWithAcl {
  readonly path: string;
  readonly stat: Stat;
  readonly acl: readonly Acl[];
}

export const aclSubtrees: Pick<
  Planner<{ readonly paths: readonly string[] }>,
  'needs' | 'check' | 'roots'
> = {
  needs: ({ id }, { paths }) => [{ cluster: id, paths: topmost(paths), permissions: ['acl'] }],
  async check(cluster, { paths }) {
    const roots = topmost(paths);
    roots.forEach(requirePath);
    // Unlike a deletion, this job may begin at /.
    const path = roots.find((root) => isSystem(cluster, root));
    if (path !== undefined)
      throw new ApiError('BAD_PATH', `${path} belongs to ZooKeeper, so jobs do not change its ACL.`, {
        path,
      });
    return requireExists(cluster, roots[0]!);
  },
  roots: ({ paths }) => topmost(paths),
};

export class AclWrites {
  constructor(
    private readonly cluster: ClusterSettings,
    private readonly plan: PlanBuilder,
  ) {}

  /** Visits the znodes whose ACL can be read, and lists all others as skipped. */
  async visit(paths: readonly string[], visit: (node: ZnodeWithAcl) => Promise<void>): Promise<void> {
    const { cluster, plan } = this;
    const roots = topmost(paths);
    const missing = new Set(roots);
    plan.facts.expected = await expectedReads(cluster, roots, plan);
    const skip = (path: string): boolean => {
      const isSkipped = isSystem(cluster, path);
      if (isSkipped) plan.skip(path, 'system');
      return isSkipped;
    };
    await plan.visit(cluster, roots, { acl: true, skip }, ({ path, stat, acl, readable, isTooWide }) => {
      plan.facts.read += 1;
      missing.delete(path);
      if (isTooWide === true) return plan.skip(path, 'tooWide');
      if (stat === null || acl === null) return plan.skip(path, 'unreadable');
      if (!readable && stat.numChildren > 0) plan.skip(path, 'childrenUnreadable');
      return visit({ path, stat, acl });
    });
    if (!plan.cancelled()) for (const path of missing) plan.skip(path, 'gone');
  }

  async add(node: ZnodeWithAcl, acl: readonly AclEntry[]): Promise<void> {
    const { path, stat } = node;
    const args = {
      version: stat.aversion,
      acl,
      ...zxidsOf(stat),
      ...(isEphemeral(stat.ephemeralOwner) && { isEphemeral: true }),
    };
    await this.plan.addFound({ cluster: this.cluster.id, op: 'acl', path, args }, node);
  }
}
