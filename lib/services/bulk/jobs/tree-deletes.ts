import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { IrreversibleReason } from '@/lib/api/jobs';
import { hiddenDigest } from '@/lib/protocol/acl';
import type { Acl, Stat } from '@/lib/protocol/data';
import { isEphemeral, nodeKindOf } from '@/lib/protocol/owners';
import type { WalkPosition, WalkedZnode } from '@/lib/data/subtree/walk';
import type { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import type { ItemArgs } from './job-items';
import { aclLoss, valueLoss } from './losses';
import { zxidsOf, type Planned, type PlanBuilder } from './plan';

/**
 * Plans deletes in walk order, parents first. If a znode turns out to stay, the deletes of its ancestors are removed
 * again. The state of a znode is keyed weakly by its position in the walk, and is freed with it.
 */

/** A longer ACL is read again when the job runs, to keep the plan small. */
const seenEntriesMax = 8;

interface Found {
  readonly acl: readonly Acl[] | null;
  /** Null once the znode is known to stay. */
  planned: Planned | null;
  readonly isLost: boolean;
}

export class TreeDeletes {
  private readonly found = new WeakMap<WalkPosition, Found>();

  constructor(
    private readonly cluster: ClusterSettings,
    private readonly acls: PlannedAcls,
    private readonly plan: PlanBuilder,
    private readonly moreArgs?: (stat: Stat) => ItemArgs,
  ) {}

  /** Plans to delete a znode unless its children are unknown, and counts its value and its owner. */
  async addOrKeep(node: WalkedZnode): Promise<void> {
    const { plan } = this;
    const { path, place, stat, readable, isTooWide } = node;
    if (stat === null || !readable) {
      plan.skip(path, isTooWide === true ? 'tooWide' : 'unreadable');
      return this.keep(place);
    }
    plan.facts.bytes += stat.dataLength;
    if (isEphemeral(stat.ephemeralOwner)) plan.noteEphemeral(path, stat.ephemeralOwner);
    await this.add(node);
  }

  /** Plans to delete a znode. The walk must have read its ACL. */
  async add({ path, place, stat, acl }: WalkedZnode): Promise<void> {
    const { cluster, acls, plan } = this;
    if (stat === null) return this.keep(place);
    const parent = place.parent === null ? undefined : this.found.get(place.parent);
    const isAllowed =
      parent === undefined ? await acls.parentAllows(path, 'DELETE') : acls.grants(parent.acl, 'DELETE');
    if (!isAllowed) plan.noteDenied(path);
    const kind = nodeKindOf(stat.ephemeralOwner);
    const { czxid, mzxid } = zxidsOf(stat);
    const args = {
      version: stat.version,
      aversion: stat.aversion,
      czxid,
      mzxid,
      seenAcl: this.isWorthStoring(acl) ? acl : undefined,
      kind: kind.kind === 'container' || kind.kind === 'ttl' ? kind : undefined,
      ...this.moreArgs?.(stat),
    };
    const planned = plan.addFound({ cluster: cluster.id, op: 'delete', path, args }, -stat.dataLength);
    // Only its own session can create an ephemeral again, so it is not counted as a loss.
    const loss = isEphemeral(stat.ephemeralOwner) ? null : await this.lossOf(path, stat, acl);
    if (loss !== null) plan.noteLoss(path, loss);
    this.found.set(place, { acl, planned, isLost: loss !== null });
  }

  private isWorthStoring(acl: WalkedZnode['acl']): acl is readonly Acl[] {
    const { kept } = this.plan.facts.undo;
    if (acl === null || acl.length > seenEntriesMax || hiddenDigest(acl) !== null) return false;
    return kept === 'all' || kept === 'versions';
  }

  private async lossOf(
    path: string,
    stat: Stat,
    acl: WalkedZnode['acl'],
  ): Promise<IrreversibleReason | null> {
    const loss = aclLoss(acl) ?? valueLoss(stat.dataLength);
    return loss === null && !(await this.acls.mayRead(path, acl)) ? 'unreadable' : loss;
  }

  /** Keeps a znode, and therefore its ancestors. The plan lists those that it would have deleted. */
  keep(place: WalkPosition): void {
    for (let at = place.parent; at !== null; at = at.parent) {
      const found = this.found.get(at);
      // The ancestors of a kept znode are already kept.
      if (found?.planned === null) return;
      if (found === undefined) continue;
      this.plan.remove(found.planned, found.isLost);
      this.plan.skip(at.path, 'aboveStaying');
      found.planned = null;
    }
  }
}
