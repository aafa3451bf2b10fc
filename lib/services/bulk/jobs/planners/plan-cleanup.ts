import 'server-only';
import { ApiError } from '@/lib/api/errors';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import type { JobRequestOf, JobView } from '@/lib/api/jobs';
import { dayMs } from '@/lib/base/duration';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { TreeSource } from '@/lib/data/subtree/source';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode, WalkPosition } from '@/lib/data/subtree/walk';
import type { Stat } from '@/lib/protocol/data';
import { KeeperError } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { wideParentAdvice } from '@/lib/services/core/clusters/long-lists';
import { requirePath } from '@/lib/services/core/clusters/views';
import type { ItemArgs } from '../items/item';
import type { PlanBuilder } from '../planning/plan';
import { TreeDeletes } from '../planning/tree-deletes';
import { expectedReads } from '../planning/expected-reads';
import type { Planner } from '../planning/planner';
import { requireExists, requireNotSystem } from '../planning/request-checks';

/**
 * Plans to delete the children of a znode, and keeps the znode itself. With an age, a child is deleted with its whole
 * subtree or not at all, which cleanup/cleanup-run.ts ensures. Memory use does not grow with the number of
 * children.
 */

type CleanupRequest = JobRequestOf<'deleteChildren'>;
type Cleanup = NonNullable<JobView['cleanup']>;

/** Why a child is kept. Recent children are only counted, and the others are listed. */
type Kept = 'recent' | PlanSkipReason;

function cleanupOf({ olderThanDays, ageOf = 'subtree' }: CleanupRequest, now: number): Cleanup | undefined {
  if (olderThanDays === undefined) return undefined;
  return { before: Math.max(0, Math.round(now - olderThanDays * dayMs)), ageOf, recent: 0 };
}

function requireListed({ path, stat, readable, isTooWide }: WalkedZnode): void {
  if (readable) return;
  if (isTooWide !== true) throw new KeeperError('NOAUTH', { path });
  const message = `The members cannot list the ${stat?.numChildren} children of ${path}. ${wideParentAdvice}.`;
  throw new ApiError('TOO_LARGE', message, { path, numChildren: stat?.numChildren });
}

function rootOf(place: WalkPosition): string {
  let at = place;
  while (at.parent !== null) at = at.parent;
  return at.path;
}

/** What the run needs to notice a change anywhere in a child, and to size its transactions. */
function wholeChildArgs({ cversion, numChildren, dataLength }: Stat): ItemArgs {
  return { cversion, numChildren, reads: dataLength };
}

class OldChildren {
  private readonly before: bigint;
  private readonly slice = new TimeSlice();
  private newestOldZxid: Promise<bigint> | null = null;

  constructor(
    private readonly tree: TreeSource,
    private readonly path: string,
    private readonly cleanup: Cleanup,
    private readonly plan: PlanBuilder,
    private readonly deletes: TreeDeletes,
  ) {
    this.before = BigInt(cleanup.before);
  }

  /** Plans a batch of the znode's children. The subtrees of those that look old are read twice. */
  async add(children: readonly WalkedZnode[]): Promise<void> {
    const parents: string[] = [];
    for (const child of children) {
      await this.slice.yieldIfDue();
      const kept = await this.reasonToKeep(child, true);
      if (kept !== null) this.keep(child.path, kept);
      else if (child.stat!.numChildren > 0) parents.push(child.path);
      else await this.deletes.addOrKeep(child);
    }
    const kept = await this.keptOf(parents);
    for (const [path, why] of kept) this.keep(path, why);
    const old = parents.filter((path) => !kept.has(path));
    for await (const nodes of this.tree.walk(old, { acl: true, kinds: true })) {
      for (const node of nodes) {
        // Members may have changed the subtree between the two reads.
        if ((await this.reasonToKeep(node, node.place.parent === null)) === null)
          await this.deletes.addOrKeep(node);
        else {
          this.plan.skip(node.path, 'changed');
          this.deletes.keep(node.place);
        }
      }
      if (this.plan.cancelled()) return;
    }
  }

  private keep(path: string, why: Kept): void {
    if (why === 'recent') this.cleanup.recent += 1;
    else this.plan.skip(path, why);
  }

  private async keptOf(parents: readonly string[]): Promise<Map<string, Kept>> {
    const kept = new Map<string, Kept>();
    for await (const nodes of this.tree.walk(parents, {})) {
      for (const node of nodes) {
        const root = rootOf(node.place);
        const isChild = node.path === root;
        if (!isChild) this.plan.facts.read += 1;
        if (kept.get(root) === 'recent') continue;
        const why = await this.reasonToKeep(node, isChild);
        if (why === null) continue;
        kept.set(root, why === 'recent' || why === 'childDeleted' || isChild ? why : 'aboveStaying');
      }
      if (this.plan.cancelled()) break;
    }
    return kept;
  }

  private async reasonToKeep(
    { stat, readable, isTooWide }: WalkedZnode,
    isChild: boolean,
  ): Promise<Kept | null> {
    if (stat === null) return 'unreadable';
    const bySubtree = this.cleanup.ageOf === 'subtree';
    if ((bySubtree || isChild) && stat.ctime >= this.before) return 'recent';
    if (bySubtree && stat.mtime >= this.before) return 'recent';
    if (isEphemeral(stat.ephemeralOwner)) return 'ephemeral';
    if (!readable) return isTooWide === true ? 'tooWide' : 'unreadable';
    return bySubtree && (await this.mayHaveLostChildSince(stat)) ? 'childDeleted' : null;
  }

  /**
   * A queue that is in constant use can be empty and have old times. ZooKeeper keeps only the zxid of a deletion, which
   * is known to be old if a later zxid has an old time.
   */
  private async mayHaveLostChildSince({ cversion, numChildren, pzxid }: Stat): Promise<boolean> {
    return cversion !== numChildren && pzxid > (await (this.newestOldZxid ??= this.findNewestOldZxid()));
  }

  private async findNewestOldZxid(): Promise<bigint> {
    let newest = 0n;
    for await (const nodes of this.tree.walk([this.path], {})) {
      for (const { stat } of nodes) {
        if (stat === null || stat.ctime >= this.before) continue;
        const zxid = stat.mtime < this.before ? stat.mzxid : stat.czxid;
        if (zxid > newest) newest = zxid;
      }
      if (this.plan.cancelled()) break;
    }
    return newest;
  }
}

async function planCleanup(
  cluster: ClusterSettings,
  { path }: CleanupRequest,
  plan: PlanBuilder,
): Promise<void> {
  plan.facts.expected = await expectedReads(cluster, [path], plan);
  const tree = await plan.treeOf(cluster);
  const { cleanup } = plan.facts;
  const deletes = new TreeDeletes(cluster, plan, cleanup && wholeChildArgs);
  const old = cleanup === undefined ? null : new OldChildren(tree, path, cleanup, plan, deletes);
  for await (const nodes of tree.walk([path], {
    acl: true,
    kinds: true,
    ...(old !== null && { depth: 1 }),
  })) {
    plan.facts.read += nodes.length;
    const hasParent = nodes[0]!.path === path;
    if (hasParent) requireListed(nodes[0]!);
    const below = hasParent ? nodes.slice(1) : nodes;
    if (old !== null) await old.add(below);
    else for (const node of below) await deletes.addOrKeep(node);
    if (plan.cancelled()) return;
  }
}

export const cleanupPlanner: Planner<CleanupRequest> = {
  needs: ({ id }, { path }) => [{ cluster: id, paths: [path], permissions: ['delete'] }],
  async check(cluster, { path, ageOf, olderThanDays }) {
    requirePath(path);
    if (ageOf !== undefined && olderThanDays === undefined)
      throw new ApiError('BAD_REQUEST', 'ageOf needs olderThanDays. Omit both to delete all children.');
    if (path === '/')
      throw new ApiError(
        'BAD_PATH',
        'The children of / cannot be deleted together. Select them in the tree.',
        { path },
      );
    requireNotSystem(cluster, path);
    return requireExists(cluster, path);
  },
  facts: (_, request) => ({ cleanup: cleanupOf(request, clock.now()) }),
  roots: ({ path }) => [path],
  plan: planCleanup,
};
