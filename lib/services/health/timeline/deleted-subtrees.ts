import type { StoredChange } from '@/lib/data/history/changes';

/** Finds subtrees that one session deleted, in deletions that arrive newest first, so a root before its descendants. Pure. */

export interface DeletedSubtree<Change> {
  /** The deletion of the root. */
  readonly root: Change;
  /** Including the root. */
  count: number;
}

/** Smaller deletions are everyday work of applications. */
const largeFrom = 10;
/** Descendants that were deleted longer before their root belong to another action. */
export const deletionSpanMs = 300_000;
const rootsMax = 50_000;

type Deletion = Pick<StoredChange, 'path' | 'atMs' | 'session' | 'before'>;

/** The Stat that a watch read may be older than the znode's children. */
const mayHaveHadChildren = ({ session, before }: Deletion): boolean =>
  session === 0n || before?.stat.cversion !== 0;

export class DeletedSubtrees<Change extends Deletion> {
  private readonly roots = new Map<string, DeletedSubtree<Change>>();
  private readonly found: DeletedSubtree<Change>[] = [];

  add(change: Change): void {
    const subtree = this.subtreeOf(change);
    if (subtree !== undefined) {
      subtree.count += 1;
      if (subtree.count === largeFrom) this.found.push(subtree);
    } else if (mayHaveHadChildren(change)) {
      if (this.roots.size >= rootsMax) this.roots.delete(this.roots.keys().next().value!);
      this.roots.set(change.path, { root: change, count: 1 });
    }
  }

  large(): readonly DeletedSubtree<Change>[] {
    return this.found;
  }

  private subtreeOf({ path, atMs, session }: Change): DeletedSubtree<Change> | undefined {
    for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      const subtree = this.roots.get(path.slice(0, end));
      if (subtree === undefined || subtree.root.atMs - atMs > deletionSpanMs) continue;
      // Without an observer, the session is known for only some of the deletions.
      if (subtree.root.session === session || [subtree.root.session, session].includes(0n)) return subtree;
    }
    return undefined;
  }
}
