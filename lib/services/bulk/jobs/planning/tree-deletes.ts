import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import type { WalkPosition, WalkedZnode } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import type { ItemArgs } from '../items/item';
import { zxidsOf, type Planned, type PlanBuilder } from './plan';

/**
 * Plans deletes in walk order, parents first. If a znode turns out to stay, the deletes of its ancestors are removed
 * again. The state of a znode is keyed weakly by its position in the walk, and is freed with it.
 */
export class TreeDeletes {
  /** Null once the znode is known to stay. */
  private readonly planned = new WeakMap<WalkPosition, Planned | null>();

  constructor(
    private readonly cluster: ClusterSettings,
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
  async add(node: WalkedZnode, more?: ItemArgs): Promise<void> {
    const { path, place, stat } = node;
    if (stat === null) return this.keep(place);
    const { version, aversion } = stat;
    const args = { version, aversion, ...zxidsOf(stat), ...(more ?? this.moreArgs?.(stat)) };
    this.planned.set(
      place,
      await this.plan.addFound({ cluster: this.cluster.id, op: 'delete', path, args }, node),
    );
  }

  has(place: WalkPosition): boolean {
    return Boolean(this.planned.get(place));
  }

  /** Keeps a znode, and therefore its ancestors. The plan lists those that it would have deleted. */
  keep(place: WalkPosition): void {
    for (let at = place.parent; at !== null; at = at.parent) {
      const planned = this.planned.get(at);
      // The ancestors of a kept znode are already kept.
      if (planned === null) return;
      if (planned === undefined) continue;
      this.plan.remove(planned);
      this.plan.skip(at.path, 'aboveStaying');
      this.planned.set(at, null);
    }
  }
}
