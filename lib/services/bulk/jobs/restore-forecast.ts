import 'server-only';
import { diffAcl } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { PlanSkipReason, IrreversibleReason } from '@/lib/api/jobs';
import type { ClusterSettings } from '@/lib/config/settings';
import type { Stat } from '@/lib/protocol/data';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import { partsOf } from '@/lib/services/core/journal/image';
import { changedFailure, checkItem, type ItemFailure, type Verdict } from './apply';
import type { NewItem } from './job-items';
import { aclLoss, valueLoss } from './losses';
import { PlannedAcls } from '@/lib/services/core/acls/planned-acls';
import { readZnodes, readZnodeStats } from '@/lib/data/subtree/read-znodes';
import type { TreeSource } from '@/lib/data/subtree/source';
import type { WalkedZnode } from '@/lib/data/subtree/walk';

/**
 * Predicts the outcome of items before they run. Each is checked against the current znode, as it will be again when it
 * runs, and against the effects of the items before it.
 */

const batchItems = 200;

/** `go`: will be applied. `refused`: planned, but an ACL will reject it. `stands`: already applied. Others: skipped. */
type Outlook = 'go' | 'refused' | 'stands' | PlanSkipReason;

export interface ItemToCheck extends NewItem {
  /** For the undo of an ACL change: the ACL that the change left. It is not stored with the plan. */
  readonly leftAcl?: readonly AclEntry[];
}

/** The predicted outcome of an item, and the current size of its znode's data. */
interface ItemForecast {
  /** The item to plan. */
  readonly item: NewItem;
  readonly outlook: Outlook;
  readonly held: number;
  /** Why a later undo would not restore the znode's current state. */
  readonly loss: IrreversibleReason | null;
}

/** The current state of a path. `hidden` is a znode whose Stat the console may not read. */
type Found = Stat | null | 'hidden';

const statOf = (found: Found): Stat | null => (found === 'hidden' ? null : found);

const whyOf = ({ code }: ItemFailure): PlanSkipReason =>
  code === 'NODEEXISTS' ? 'exists' : code === 'NONODE' ? 'gone' : 'changed';

const permissionFor = { create: 'CREATE', delete: 'DELETE', set: 'WRITE', acl: 'ADMIN' } as const;

export class RestoreForecast {
  /** Znodes that the plan itself creates (true) or deletes. */
  private readonly planned = new Map<string, boolean>();
  /** How the plan changes each znode's number of children. */
  private readonly children = new Map<string, number>();
  private readonly parents = new Map<string, boolean>();

  private constructor(
    private readonly tree: TreeSource,
    private readonly acls: PlannedAcls,
    private readonly cancelled: () => boolean,
  ) {}

  static async of(
    cluster: ClusterSettings,
    tree: TreeSource,
    cancelled: () => boolean,
  ): Promise<RestoreForecast> {
    return new RestoreForecast(tree, await PlannedAcls.of(cluster, tree), cancelled);
  }

  /** The items must be in execution order. */
  async forecast(items: readonly ItemToCheck[]): Promise<ItemForecast[]> {
    const forecasts: ItemForecast[] = [];
    for (let at = 0; at < items.length && !this.cancelled(); at += batchItems) {
      const batch = items.slice(at, at + batchItems);
      // Below a znode that the plan creates, nothing exists that it has not created itself.
      const paths = batch
        .filter(({ op, path }) => op !== 'create' || this.planned.get(parentPath(path)) !== true)
        .map(({ path }) => path);
      const nodes = await readZnodes(this.tree, paths, { acl: true });
      const found = new Map(paths.map((path, index) => [path, nodes[index]]));
      for (const given of batch) {
        const node = found.get(given.path) ?? null;
        const item = this.withCurrentVersion(given, node);
        const stat = node && (node.stat ?? 'hidden');
        if (node !== null) this.acls.noteExisting(node.path, node.acl);
        // Do this first, because `outlook` records the ACL that the znode will have.
        const loss = stat === null ? null : await this.lossOf(item, stat);
        forecasts.push({
          item,
          outlook: await this.outlook(item, stat),
          held: statOf(stat)?.dataLength ?? 0,
          loss,
        });
      }
    }
    return forecasts;
  }

  /**
   * A later change and its undo raise the ACL's version, but leave the same ACL. The item then expects the present
   * version, so that a change after the plan is still a conflict. Hidden digests may differ although they look the same.
   */
  private withCurrentVersion(given: ItemToCheck, node: WalkedZnode | null): NewItem {
    if (given.leftAcl === undefined) return given;
    const { leftAcl, ...item } = given;
    if (item.args.czxid === undefined || !node?.stat || !node.acl) return item;
    const changes = diffAcl(this.acls.asStored(leftAcl), aclView(node.acl));
    if (hiddenDigest(node.acl) !== null || changes.some(({ kind }) => kind !== 'same')) return item;
    return { ...item, args: { ...item.args, version: node.stat.aversion } };
  }

  private async outlook(item: NewItem, stat: Found): Promise<Outlook> {
    const { op, path, args } = item;
    const verdict = await this.verdictOf(item, stat);
    if (verdict === 'done') return 'stands';
    if (verdict !== 'send') return whyOf(verdict);
    if (op === 'create' && !(await this.hasParent(path))) return 'noParent';
    if (op === 'delete' && (statOf(stat)?.numChildren ?? 0) + (this.children.get(path) ?? 0) > 0)
      return 'hasChildren';
    // A new parent gets its ACL after its children.
    const isAllowed =
      (op === 'create' && this.planned.get(parentPath(path)) === true) ||
      (await this.acls.allows(
        op === 'create' || op === 'delete' ? parentPath(path) : path,
        permissionFor[op],
      ));
    this.note(item);
    if (args.acl !== undefined) this.acls.note(path, aclOf(args.acl));
    return isAllowed ? 'go' : 'refused';
  }

  /** Returns the verdict that the run would reach now, assuming that earlier items were applied. */
  private async verdictOf(item: NewItem, found: Found): Promise<Verdict> {
    const { op, path, args, data = null } = item;
    const stat = statOf(found);
    const exists = this.planned.get(path) ?? found !== null;
    if (!exists) return checkItem({ item, now: null, data });
    if (op === 'delete' && stat !== null && stat.version !== args.version) return changedFailure;
    const verdict = checkItem({ item, now: { stat, data: 'noAuth', acl: null }, data });
    if (verdict === 'send' || op === 'delete') return verdict;
    // A different version is not a conflict if the value or ACL is already the intended one, so read them.
    const [node = null] = await readZnodes(this.tree, [path], { acl: true, data: true });
    return checkItem({ item, now: node && partsOf(node), data });
  }

  private async lossOf({ op, path }: NewItem, stat: Stat | 'hidden'): Promise<IrreversibleReason | null> {
    if (op === 'create') return null;
    if (stat === 'hidden') return 'unreadable';
    const acl = await this.acls.at(path);
    if (op === 'acl') return aclLoss(acl);
    const loss = (op === 'delete' ? aclLoss(acl) : null) ?? valueLoss(stat.dataLength);
    return loss ?? ((await this.acls.mayRead(path, acl)) ? null : 'unreadable');
  }

  private async hasParent(path: string): Promise<boolean> {
    const parent = parentPath(path);
    const planned = this.planned.get(parent);
    if (planned !== undefined) return planned;
    let exists = this.parents.get(parent);
    if (exists === undefined) {
      const [stat = null] = await readZnodeStats(this.tree, [parent]);
      exists = stat !== null && !isEphemeral(statOf(stat)?.ephemeralOwner ?? 0n);
      this.parents.set(parent, exists);
    }
    return exists;
  }

  private note({ op, path }: NewItem): void {
    if (op !== 'create' && op !== 'delete') return;
    const parent = parentPath(path);
    this.planned.set(path, op === 'create');
    this.children.set(parent, (this.children.get(parent) ?? 0) + (op === 'create' ? 1 : -1));
  }
}
