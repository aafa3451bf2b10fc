import 'server-only';
import { diffAcl } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import { readZnodes } from '@/lib/data/subtree/read-znodes';
import type { WalkedZnode } from '@/lib/data/subtree/walk';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import { parentPath } from '@/lib/protocol/path';
import { partsOf } from '@/lib/services/core/journal/image';
import { changedFailure, checkItem, type ItemFailure, type ItemDecision } from '../items/apply';
import type { ItemChecks } from '../checks/item-checks';
import type { NewItem } from '../items/item';
import type { PlanBuilder } from './plan';
import { finishCreates } from './plan-finish';

/**
 * Adds items whose versions come from the history, a comparison or a file. Each is compared with the current znode, as it will
 * be again when it runs, and with the effects of the items before it. Outdated ones are skipped with a reason.
 */

const batchItems = 200;

export interface ConditionalItem extends NewItem {
  /** For the undo of an ACL change: the ACL that the change left. It is not stored with the plan. */
  readonly leftAcl?: readonly AclEntry[];
}

const whyOf = ({ code }: ItemFailure): PlanSkipReason =>
  code === 'NODEEXISTS' ? 'exists' : code === 'NONODE' ? 'gone' : 'changed';

/** For one cluster. */
export class ConditionalItems {
  /** Znodes that the plan itself creates (true) or deletes. */
  private readonly planned = new Map<string, boolean>();
  /** How the plan changes each znode's number of children. */
  private readonly children = new Map<string, number>();

  private constructor(
    private readonly checks: ItemChecks,
    private readonly plan: PlanBuilder,
  ) {}

  static async of(cluster: string, plan: PlanBuilder): Promise<ConditionalItems> {
    return new ConditionalItems(await plan.checksOf(cluster), plan);
  }

  /** The items must be in execution order. */
  async add(items: readonly ConditionalItem[]): Promise<void> {
    for (const item of items) this.checks.parents.expectAcl(item);
    for (let at = 0; at < items.length && !this.plan.cancelled(); at += batchItems) {
      const batch = items.slice(at, at + batchItems);
      // Below a znode that the plan creates, nothing exists that it has not created itself.
      const paths = batch
        .filter(({ op, path }) => op !== 'create' || this.planned.get(parentPath(path)) !== true)
        .map(({ path }) => path);
      const nodes = await readZnodes(this.checks.tree, paths, { acl: true, kinds: true });
      const found = new Map(paths.map((path, index) => [path, nodes[index]]));
      for (const node of nodes)
        if (node !== null && node.stat?.numChildren !== 0) this.checks.parents.noteExisting(node.path, node);
      for (const item of batch) {
        const node = found.get(item.path) ?? null;
        await this.addOne(this.withCurrentVersion(item, node), node);
      }
    }
  }

  private async addOne(item: NewItem, node: WalkedZnode | null): Promise<void> {
    const { plan } = this;
    const { op, path } = item;
    // The counter must advance before a new ACL of its znode can prevent that.
    if (op === 'acl' && plan.parents.counters.isBehind(path)) await finishCreates(plan);
    const exists = this.planned.get(path) ?? node !== null;
    const verdict = exists
      ? await this.verdictOf(item, node)
      : checkItem({ item, now: null, data: item.data ?? null });
    if (verdict === 'done') {
      if (op === 'create') plan.parents.noteCreate(item, null);
      plan.facts.unchanged += 1;
    } else if (verdict !== 'send') plan.skip(path, whyOf(verdict));
    else if (op === 'create' && this.planned.get(parentPath(path)) === false) plan.skip(path, 'noParent');
    else if (op === 'delete' && (node?.stat?.numChildren ?? 0) + (this.children.get(path) ?? 0) > 0)
      plan.skip(path, 'hasChildren');
    else if ((await plan.add(item, node ?? undefined)) !== null) this.note(item);
    else if (op === 'create') plan.parents.counters.noteOmitted(path);
  }

  /**
   * A later change and its undo raise the ACL's version, but leave the same ACL. The item then expects the present
   * version, so that a change after the plan is still a conflict. Hidden digests may differ although they look the same.
   */
  private withCurrentVersion(given: ConditionalItem, node: WalkedZnode | null): NewItem {
    if (given.leftAcl === undefined) return given;
    const { leftAcl, ...item } = given;
    if (item.args.czxid === undefined || !node?.stat || !node.acl) return item;
    const changes = diffAcl(this.checks.acls.asStored(leftAcl), aclView(node.acl));
    if (hiddenDigest(node.acl) !== null || changes.some(({ kind }) => kind !== 'same')) return item;
    return { ...item, args: { ...item.args, version: node.stat.aversion } };
  }

  /** Returns the verdict that the run would reach now, for a znode that exists after the earlier items. */
  private async verdictOf(item: NewItem, found: WalkedZnode | null): Promise<ItemDecision> {
    const { op, path, args, data = null } = item;
    const stat = found?.stat ?? null;
    if (op === 'delete' && stat !== null && stat.version !== args.version) return changedFailure;
    const verdict = checkItem({ item, now: { stat, data: 'noAuth', acl: null }, data });
    if (verdict === 'send' || op === 'delete') return verdict;
    // A different version is not a conflict if the value or ACL is already the intended one, so read them.
    const [node = null] = await readZnodes(this.checks.tree, [path], { acl: true, data: true });
    return checkItem({ item, now: node && partsOf(node), data });
  }

  private note({ op, path, data }: NewItem): void {
    this.plan.facts.bytes += data?.byteLength ?? 0;
    if (op !== 'create' && op !== 'delete') return;
    const parent = parentPath(path);
    this.planned.set(path, op === 'create');
    this.children.set(parent, (this.children.get(parent) ?? 0) + (op === 'create' ? 1 : -1));
  }
}
