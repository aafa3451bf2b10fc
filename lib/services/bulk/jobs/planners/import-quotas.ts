import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { QuotaPlanner, type QuotaWrite } from '@/lib/data/backup/quota-plan';
import { aclView } from '@/lib/protocol/acl';
import { openAcl } from '@/lib/protocol/data';
import { ancestorPaths, isDescendant, parentPath } from '@/lib/protocol/path';
import { limitsPath, parseLimits, quotaRoot, statsPath } from '@/lib/protocol/quota';
import type { NewItem } from '../items/item';
import type { PlanBuilder } from '../planning/plan';

/** Plans the quotas of an imported backup as changes of the znodes that store them, so that undo covers them too. */
export class ImportQuotas {
  private planner: QuotaPlanner | null = null;

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly overwrite: boolean,
    private readonly plan: PlanBuilder,
  ) {}

  /** Must be called before the znode at `owner` is planned, because its existing quota may have to be raised first. */
  async add(owner: string, limits: string): Promise<void> {
    const { cluster, plan } = this;
    // The console does not write outside of a chroot, where the quotas are.
    if (cluster.chroot !== '' || owner === '/') return plan.skip(owner, 'quotaUnsupported');
    this.planner ??= await QuotaPlanner.of(await plan.treeOf(cluster));
    if (this.planner.has(owner, limits)) return;
    if (!this.isPermitted(owner)) return plan.skip(owner, 'quotaRole');
    const change = this.planner.plan(owner, limits, this.overwrite);
    if (typeof change === 'string') return plan.skip(owner, change);
    plan.noteApprovalAt(cluster.id, owner);
    if (change.isEarly) plan.quotas.raise(owner, parseLimits(limits));
    for (const write of change.writes)
      if (change.isEarly) await plan.add(this.itemOf(write));
      else await plan.addLast(this.itemOf(write));
  }

  /** As in the quota dialog, the parent is included, so that users cannot lift the quota of their own subtree. */
  private isPermitted(owner: string): boolean {
    const stored = ancestorPaths(limitsPath(owner)).filter((path) => isDescendant(path, quotaRoot));
    return [parentPath(owner), ...stored, limitsPath(owner), statsPath(owner)].every((path) =>
      this.plan.permits({ cluster: this.cluster.id, op: 'set', path, args: {} }),
    );
  }

  private itemOf({ op, path, data, version, czxid }: QuotaWrite): NewItem {
    const args = op === 'create' ? { acl: aclView(openAcl) } : { version, czxid };
    return { cluster: this.cluster.id, op, path, data, args };
  }
}
