import { isDescendant, isWithin } from '@/lib/protocol/path';
import type { CompareRules } from './rules';
import type { StoredNode } from './store/records';
import type { Pair } from './store/sorted-side';

/** Decides which znodes a comparison counts, and whether a znode that one side did not list is missing there. Pure. */

export type SideName = 'left' | 'right';

/** What is known about a side after it was read. Paths are relative to its root. */
export interface SideReach {
  /** The path of its root in the cluster or the file that it comes from. */
  readonly root: string;
  /** It has no znode at all, and so counts as an empty tree. */
  readonly isMissing: boolean;
  /** False outside the saved paths of a backup. */
  readonly covers: (path: string) => boolean;
  /** False where the reader had no permission. */
  readonly sees: (path: string) => boolean;
}

export type CountedPair = { readonly path: string } & (
  | { readonly is: 'both'; readonly left: StoredNode; readonly right: StoredNode }
  | {
      readonly is: SideName;
      /** An ancestor that the right side lacks is ignored, so a sync must not create this znode. */
      readonly isBelowIgnored: boolean;
    }
  | { readonly is: 'unread'; readonly why: 'unreadable' | 'forbidden' | 'unrecorded' }
);

/** Znodes arrive parents first, so only one subtree needs to be tracked at a time. */
class CurrentSubtree {
  private root: string | null = null;

  has(path: string): boolean {
    return this.root !== null && isDescendant(path, this.root);
  }

  enter(path: string): void {
    if (!this.has(path)) this.root = path;
  }
}

export class PairScope {
  /** The subtrees whose children could not be read. */
  private readonly closed = { left: new CurrentSubtree(), right: new CurrentSubtree() };
  private readonly ignoredAndMissing = new CurrentSubtree();

  constructor(
    private readonly sides: Readonly<Record<SideName, SideReach>>,
    private readonly rules: CompareRules,
    private readonly hasAll: boolean,
  ) {}

  /** Must get all pairs in their order. Returns null for a znode that does not count. */
  next(pair: Pair): CountedPair | null {
    const { path } = pair;
    if (pair.left?.isClosed) this.closed.left.enter(path);
    if (pair.right?.isClosed) this.closed.right.enter(path);
    if (this.rules.ignores(path)) {
      // Without its root, a side could get no znode at all.
      if (pair.right === null && path !== '/') this.ignoredAndMissing.enter(path);
      return null;
    }
    const left = this.counted(path, pair.left);
    const right = this.counted(path, pair.right);
    if (left !== null && right !== null) return { path, is: 'both', left, right };
    const node = left ?? right;
    if (node === null) return null;
    const [is, otherName] = left === null ? (['right', 'left'] as const) : (['left', 'right'] as const);
    const other = this.sides[otherName];
    // A file or a role may have only the znodes below the root.
    if (!other.covers(path) || (path === '/' && !other.isMissing)) return null;
    if (this.closed[otherName].has(path)) return { path, is: 'unread', why: 'unreadable' };
    if (!other.sees(path)) return { path, is: 'unread', why: 'forbidden' };
    if (node.isUncertain) return { path, is: 'unread', why: 'unrecorded' };
    return { path, is, isBelowIgnored: is === 'left' && this.ignoredAndMissing.has(path) };
  }

  private counted(path: string, node: StoredNode | null): StoredNode | null {
    if (node === null || this.hasAll) return node;
    const { left, right } = this.sides;
    // In two subtrees, a child with this name is an ordinary znode.
    const isSystem =
      node.isSystem || ((left.root === '/' || right.root === '/') && isWithin(path, '/zookeeper'));
    return isSystem || node.kind === 'ephemeral' ? null : node;
  }
}
