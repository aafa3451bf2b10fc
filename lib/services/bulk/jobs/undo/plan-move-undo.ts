import 'server-only';
import { sameAcl } from '@/lib/api/acl-rules';
import type { PlanSkipReason } from '@/lib/api/job-reasons';
import type { ClusterSettings } from '@/lib/config/settings';
import { readZnodeStats } from '@/lib/data/subtree/read-znodes';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { WalkedZnode, WalkPosition } from '@/lib/data/subtree/walk';
import { aclOf, aclView } from '@/lib/protocol/acl';
import { isEphemeral } from '@/lib/protocol/owners';
import { parentPath } from '@/lib/protocol/path';
import { formatZxid } from '@/lib/protocol/zxid';
import { isTemporaryAcl } from '@/lib/services/core/acls/temporary-acl';
import { findCluster } from '@/lib/services/core/clusters/find';
import { aclHash } from '@/lib/services/core/journal/image';
import type { SeenZnode } from '../checks/parent-states';
import { expectedReads } from '../planning/expected-reads';
import { zxidsOf, type PlanBuilder } from '../planning/plan';
import { createOf } from '../store/saved-parents';
import { TreeCopies } from '../planning/tree-copies';
import { TreeDeletes } from '../planning/tree-deletes';
import type { CreatedCopy, MoveRecord, PairRecord } from './move-record';
import { hashesOf, readOccupants, type Occupant } from '../planning/old-paths';
import { copyPaths, reversed, type Pairs } from '../items/pairs';

/**
 * Plans the undo of a move as the reverse move of the znodes that are at the destination now. A moved znode is deleted only
 * if its value will be at its old path. The history says which pairs the move had completed, but supplies no values.
 */

/** What a znode's children need to know about it. */
interface Visited {
  /** The move created it, or one of its ancestors. */
  readonly isMoved: boolean;
  /** The plan creates its old path, so nothing exists below that. */
  readonly isRestored?: boolean;
  /** Why its whole subtree stays. */
  readonly stays?: PlanSkipReason;
}

interface UndoneMove extends MoveRecord {
  /** The znodes that earlier undos have created at their old paths. */
  readonly restored: ReadonlyMap<string, CreatedCopy>;
  /** A znode gets its earlier ACL even if its value was written under the present one. */
  readonly earlierAcls: boolean;
}

const completed: PairRecord = { created: {}, deleted: {} };
const pageZnodes = 500;

function isReplaced({ stat }: SeenZnode, { created }: PairRecord): boolean {
  return typeof created?.czxid === 'string' && stat !== null && formatZxid(stat.czxid) !== created.czxid;
}

function isChanged(node: SeenZnode, pair: PairRecord, valueHash?: string | null): boolean {
  const { version, aversion } = node.stat!;
  const hashes = pair.deleted?.hashes;
  if (hashes !== undefined)
    return hashes.dataHash !== valueHash || hashes.aclHash !== aclHash(aclView(node.acl!));
  if (pair.created === undefined) return pair.deleted === undefined;
  return version > 0 || aversion > (pair.created.aversion ?? aversion) || isReplaced(node, pair);
}

class MoveUndo {
  private readonly visited = new WeakMap<WalkPosition, Visited>();
  private readonly roots: WalkPosition[] = [];
  private readonly oldPathOf: (path: string) => string | null;
  private readonly deletes: TreeDeletes;
  /** Of the znodes in the current batch that the move did not create itself. */
  private valueHashes = new Map<string, string | null>();

  constructor(
    private readonly back: Pairs,
    private readonly clusters: Readonly<Record<'old' | 'moved', ClusterSettings>>,
    private readonly record: UndoneMove,
    private readonly copies: TreeCopies,
    private readonly plan: PlanBuilder,
  ) {
    this.oldPathOf = copyPaths(back.roots);
    this.deletes = new TreeDeletes(clusters.moved, plan);
  }

  async run(): Promise<void> {
    const { plan, clusters, record } = this;
    const trees = { moved: await plan.treeOf(clusters.moved), old: await plan.treeOf(clusters.old) };
    const roots = this.back.roots.map(({ from }) => from);
    const slice = new TimeSlice();
    for await (const nodes of trees.moved.walk(roots, { acl: true, kinds: true })) {
      const open = nodes.filter(({ place }) => this.mayBeOccupied(place));
      const occupants = await readOccupants(
        trees,
        new Map(open.map((node) => [this.oldPathOf(node.path)!, node])),
      );
      const paths = nodes.map(({ path }) => path);
      this.valueHashes = await hashesOf(
        trees.moved,
        paths.filter((path) => record.pairs?.get(path)?.deleted?.hashes),
      );
      for (const node of nodes) {
        plan.facts.read += 1;
        if (node.place.parent === null) this.roots.push(node.place);
        const visited = await this.visit(node, occupants.get(this.oldPathOf(node.path)!));
        if (node.stat?.numChildren !== 0) this.visited.set(node.place, visited);
        await slice.yieldIfDue();
      }
      if (plan.cancelled()) return;
    }
    const found = new Set(this.roots.map(({ path }) => path));
    await this.listMissing(
      record.pairs === null
        ? roots.filter((root) => !found.has(root))
        : [...record.pairs].flatMap(([path, { deleted }]) => (deleted ? path : [])),
    );
    for (const path of record.unpaired) plan.skip(path, 'notKept');
    await this.createParents();
    await this.deleteParents(record.parents);
  }

  /** Creates the deleted parents that no restored znode has brought along. */
  private async createParents(): Promise<void> {
    const { plan, clusters } = this;
    const { parents } = await plan.checksOf(clusters.old.id);
    for (const path of [...this.record.deletedParents.keys()].sort()) {
      if ((await parents.at(path)).is !== 'missing') continue;
      const saved = plan.savedParent(path);
      if (saved === null) plan.skip(path, 'notKept');
      else await plan.addFound(createOf(clusters.old.id, saved));
    }
  }

  private mayBeOccupied({ parent }: WalkPosition): boolean {
    for (let at = parent; at !== null; at = at.parent) {
      const visited = this.visited.get(at);
      if (visited !== undefined) return visited.isRestored !== true && visited.stays === undefined;
    }
    return true;
  }

  private async visit(node: WalkedZnode, occupant: Occupant | undefined): Promise<Visited> {
    const { path, place } = node;
    const pair = this.record.pairs === null ? completed : (this.record.pairs.get(path) ?? {});
    this.record.pairs?.delete(path);
    const parent = place.parent === null ? undefined : this.visited.get(place.parent);
    const isMoved = pair.created !== undefined || parent?.isMoved === true;
    if (!isMoved && pair.deleted === undefined) {
      this.deletes.keep(place);
      return { isMoved, stays: parent?.stays };
    }
    const isOwn = occupant !== undefined && this.isOwn(occupant.node, pair);
    const stay = (why: PlanSkipReason, isListed = false): Visited => {
      if (!isListed) this.plan.skip(path, why);
      if (pair.deleted !== undefined && !(isOwn && occupant.hasSameValue))
        this.plan.skip(this.oldPathOf(path)!, occupant === undefined ? 'staysAtNewPath' : 'exists');
      this.deletes.keep(place);
      return { isMoved, stays: why };
    };
    if (!(await this.copies.canCopy(node))) {
      if (pair === completed && isEphemeral(node.stat?.ephemeralOwner ?? 0n)) this.deletes.keep(place);
      else stay('noParent', true);
      return { isMoved, stays: 'noParent' };
    }
    if (parent?.stays !== undefined) return stay(parent.stays);
    if (parent === undefined && isReplaced(node, pair)) return stay('changed');
    if (occupant !== undefined) {
      (await this.plan.checksOf(this.clusters.old.id)).parents.noteExisting(
        occupant.node.path,
        occupant.node,
      );
      // A source that the move has not deleted is still the parent of its children, whatever its value.
      const isOriginal = isOwn && pair.deleted === undefined;
      if (!isOwn || !occupant.hasSameValue || !(occupant.hasSameAcl || isOriginal)) {
        const visited = stay('oldPathTaken');
        return isOriginal ? { isMoved } : visited;
      }
    } else if (pair.created && !pair.deleted && !pair.isEmptied) return stay('onlyCopy');
    else if (!(await this.restore(node, pair))) return stay('noParent');
    if (isMoved) await this.deletes.add(node, { undoes: pair.created?.entry, kind: pair.kind });
    else this.deletes.keep(place);
    return { isMoved, isRestored: occupant === undefined };
  }

  /** Whether the znode at an old path is the source itself, or an earlier undo has put it there. An equal value proves neither. */
  private isOwn({ path, stat }: WalkedZnode, { deleted, sourceCzxid }: PairRecord): boolean {
    if (isEphemeral(stat?.ephemeralOwner ?? 0n)) return false;
    const is = (czxid: string | null | undefined): boolean =>
      !czxid || stat === null || formatZxid(stat.czxid) === czxid;
    const restored = this.record.restored.get(path);
    if (restored !== undefined && is(restored.czxid)) return true;
    return sourceCzxid === undefined ? deleted === undefined : is(sourceCzxid);
  }

  private async restore(node: WalkedZnode, pair: PairRecord): Promise<boolean> {
    const { created, deleted, kind } = pair;
    const oldPath = this.oldPathOf(node.path)!;
    const final = created?.finalAcl;
    // The move was stopped before it set the ACL.
    const isTemporary =
      final !== undefined && node.stat!.aversion === 0 && isTemporaryAcl(node.acl!, aclOf(final));
    const hasChanged = isChanged(node, pair, this.valueHashes.get(node.path));
    const hasOwnAcl = isReplaced(node, pair) || node.stat!.aversion > (created?.aversion ?? 0);
    // Without `earlierAcls`, a value that was written under the stricter ACL stays protected.
    const keepsAcl = hasChanged && (hasOwnAcl || !this.record.earlierAcls);
    const more = {
      undoes: deleted?.entry,
      ...(!isReplaced(node, pair) && { kind }),
      ...(isTemporary && { acl: final }),
      ...(deleted?.acl && !keepsAcl && { acl: deleted.acl }),
    };
    if (!(await this.copies.add(node, oldPath, more, deleted?.counter))) return false;
    if (hasChanged) this.plan.skip(oldPath, 'changedAfterMove');
    if (deleted?.acl && keepsAcl && !sameAcl(deleted.acl, aclView(node.acl!))) this.plan.noteKeptAcl(oldPath);
    return true;
  }

  /** Lists the sources whose copies were not found, unless they are back. */
  private async listMissing(copies: readonly string[]): Promise<void> {
    const { plan } = this;
    const tree = await plan.treeOf(this.clusters.old);
    for (let at = 0; at < copies.length && !plan.cancelled(); at += pageZnodes) {
      const paths = copies.slice(at, at + pageZnodes).map((path) => this.oldPathOf(path)!);
      (await readZnodeStats(tree, paths)).forEach((stat, index) => {
        if (stat === null) plan.skip(paths[index]!, 'notAtNewPath');
        else plan.facts.unchanged += 1;
      });
    }
  }

  /** Deletes the parents that the move created for its copies, if nothing stays below them. */
  private async deleteParents(parents: MoveRecord['parents']): Promise<void> {
    const { plan } = this;
    const cluster = this.clusters.moved.id;
    const checks = await plan.checksOf(cluster);
    const deleted = this.roots.filter((root) => this.deletes.has(root)).map(({ path }) => path);
    for (const created of parents.toSorted((one, other) => other.path.length - one.path.length)) {
      const { path } = created;
      const now = await checks.read(path);
      if (now.stat === null) continue;
      const { version, aversion, numChildren } = now.stat;
      if (isChanged(now, { created })) plan.skip(path, 'changed');
      else if (numChildren > deleted.filter((one) => parentPath(one) === path).length)
        plan.skip(path, 'hasChildren');
      else {
        const args = { version, aversion, ...zxidsOf(now.stat), undoes: created.entry };
        await plan.addLast({ cluster, op: 'delete', path, args }, now);
        deleted.push(path);
      }
    }
  }
}

export async function planMoveUndo(move: Pairs, record: UndoneMove, plan: PlanBuilder): Promise<void> {
  const back = reversed(move);
  const clusters = { moved: findCluster(back.from.cluster), old: findCluster(back.to.cluster) };
  plan.facts.pairs = back;
  const roots = back.roots.map(({ from }) => from);
  plan.facts.expected = await expectedReads(clusters.moved, roots, plan);
  const copies = await TreeCopies.of(clusters.moved, clusters.old, plan);
  await new MoveUndo(back, clusters, record, copies, plan).run();
}
