import type { AclEntry } from '@/lib/api/common';
import { aclView } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isDescendant, parentPath } from '@/lib/protocol/path';

/** Collects how the target protects the znodes that the source has too. New znodes take their ACLs from these. Pure. */

export type Entries = readonly AclEntry[];

/** An existing znode of the target, with its children that both trees have. */
export interface Family {
  /** Its ACL in the source, if that is known. */
  source?: Entries;
  /** The ACLs of the children in the target, by the key of their source ACL. Null if they disagree, or one is unknown. */
  readonly siblings: Map<string, Entries | null>;
}

/** Equal for ACLs that differ only in the order of their entries. */
export const aclKey = (acl: Entries): string =>
  acl
    .map(({ scheme, id, permissions }) => `${scheme}:${id}:${permissions.toSorted().join()}`)
    .sort()
    .join('\n');

const isIdentical = (one: readonly Acl[], other: readonly Acl[]): boolean =>
  one.length === other.length &&
  one.every(({ scheme, id, perms }, at) => {
    const entry = other[at]!;
    return perms === entry.perms && id === entry.id && scheme === entry.scheme;
  });

/** Converts ACLs. Neighbours mostly have the same one, and then share the result. */
class LastAcl {
  private last: { readonly acl: readonly Acl[]; readonly entries: Entries; readonly key: string } | null =
    null;

  of(acl: readonly Acl[]): { readonly entries: Entries; readonly key: string } {
    if (this.last === null || !isIdentical(this.last.acl, acl)) {
      const entries = aclView(acl);
      this.last = { acl, entries, key: aclKey(entries) };
    }
    return this.last;
  }
}

export class Relatives {
  private readonly families = new Map<string, Family>();
  private readonly withNewChildren = new Set<string>();
  /** The last znode and its ancestors. */
  private readonly chain: string[] = [];
  private readonly acls = { source: new LastAcl(), target: new LastAcl() };

  /** If each znode is added directly before its descendants, only the families with new children stay in memory. */
  constructor(private readonly order: 'sorted' | 'parentsFirst') {}

  /** Adds a znode that both trees have. An ACL that is not known is null. */
  addShared(path: string, sourceAcl: readonly Acl[] | null, targetAcl: readonly Acl[] | null): void {
    this.enter(path);
    if (sourceAcl === null) return;
    const source = this.acls.source.of(sourceAcl);
    this.familyAt(path).source = source.entries;
    if (path === '/') return;
    const { siblings } = this.familyAt(parentPath(path));
    const target = targetAcl && this.acls.target.of(targetAcl);
    const earlier = siblings.get(source.key);
    if (earlier === undefined) siblings.set(source.key, target?.entries ?? null);
    else if (earlier !== null && earlier !== target?.entries && aclKey(earlier) !== target?.key)
      siblings.set(source.key, null);
  }

  /** Adds a znode that only the source has. */
  addNew(path: string): void {
    const parent = parentPath(path);
    if (this.families.has(parent)) this.withNewChildren.add(parent);
  }

  of(path: string): Family | undefined {
    return this.families.get(path);
  }

  private familyAt(path: string): Family {
    return this.families.getOrInsert(path, { siblings: new Map() });
  }

  private enter(path: string): void {
    if (this.order !== 'sorted') return;
    const { chain } = this;
    while (chain.length > 0 && !isDescendant(path, chain.at(-1)!)) {
      const ended = chain.pop()!;
      if (!this.withNewChildren.has(ended)) this.families.delete(ended);
    }
    chain.push(path);
  }
}
