import 'server-only';
import { LRUCache } from 'lru-cache';
import { exposedPermission, inheritedAcl, isProtectedAcl, withParentAcl } from '@/lib/api/access-rules';
import { AccessTally } from '@/lib/api/access-tally';
import { sameAcl } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import type { JobView } from '@/lib/api/jobs';
import { admitsEveryone } from '@/lib/base/everyone';
import { aclOf, aclView, hiddenDigest } from '@/lib/protocol/acl';
import type { Acl } from '@/lib/protocol/data';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import type { NewItem } from '../items/item';
import type { ItemChecks } from './item-checks';
import type { SeenZnode } from './parent-states';

/**
 * Applies the access rule to each write of a plan or a review. It also compares a new znode with the existing one above it,
 * because ZooKeeper's ACLs are not inherited.
 */

interface Ancestor {
  readonly path: string;
  /** Null if the console may not read it. */
  readonly acl: readonly AclEntry[] | null;
  readonly isUsable: boolean;
}

export interface AccessOptions {
  /** New znodes that would be more open than their parent get its ACL. */
  readonly parentAcl?: boolean | undefined;
  /** All ACLs come from a recorder, which also has those that members hide from the console. */
  readonly isRecorded?: boolean;
}

const deletedMax = 100_000;
const listedEntriesMax = 100;

const withoutHash = (entry: AclEntry): AclEntry =>
  entry.scheme === 'digest' ? { ...entry, id: entry.id.split(':')[0]! } : entry;

const isSameEntry = (one: AclEntry, other: AclEntry | undefined): boolean =>
  one.id === other?.id && one.scheme === other.scheme && one.permissions.join() === other.permissions.join();

/** Most ACLs of a large plan are equal, and in the same order. */
const isSameAcl = (one: readonly AclEntry[], other: readonly AclEntry[]): boolean =>
  (one.length === other.length && one.every((entry, index) => isSameEntry(entry, other[index]))) ||
  sameAcl(one, other);

export class AccessCheck {
  private readonly tally = new AccessTally();
  private exposed: JobView['exposed'];
  /** Null unless the znodes come from another tree. */
  private foreign: { readonly inherits: boolean | undefined; readonly tally: AccessTally } | null = null;
  private inheritance: JobView['inheritance'];
  /** Most items have the same parent as the one before. */
  private last: { readonly parent: string; readonly ancestor: Ancestor | null } | null = null;
  private readonly deleted = new LRUCache<string, readonly Acl[]>({ max: deletedMax });

  constructor(private readonly options: AccessOptions = {}) {}

  facts(): Pick<JobView, 'access' | 'exposed' | 'inheritance' | 'parentAccess'> {
    const { exposed, inheritance } = this;
    const statement = this.foreign?.tally.statement();
    // `exposed` reports what is opened to everyone.
    delete statement?.opened;
    return { access: this.tally.statement(), exposed, inheritance, parentAccess: statement };
  }

  /** Call this first if the znodes come from another tree, which may have other users. Without the option, the plan offers no choice. */
  expectForeignAcls(inheritAcl: boolean | undefined): void {
    this.foreign = { inherits: inheritAcl, tally: new AccessTally() };
  }

  /** Whether an existing znode keeps its ACL, although the other tree has another one. It or its parent must be protected. */
  async keepsAcl(path: string, now: readonly Acl[] | null, checks: ItemChecks): Promise<boolean> {
    if (this.foreign?.inherits === undefined) return false;
    if (isProtectedAcl(aclView(now ?? []))) return this.offerAclOf(path);
    const ancestor = path === '/' ? null : await ancestorOf(parentPath(path), checks);
    return ancestor !== null && isProtectedAcl(ancestor.acl ?? []) && this.offerAclOf(ancestor.path);
  }

  /** Whether a new znode gets its parent's ACL, so that its own need not be known in full. */
  async inherits({ op, path, args: { acl = [] } }: NewItem, checks: ItemChecks): Promise<boolean> {
    if (op !== 'create' || this.foreign?.inherits !== true) return false;
    const ancestor = await ancestorOf(parentPath(path), checks);
    return ancestor !== null && usableAclOf(ancestor, acl, checks) !== null;
  }

  private offerAclOf(parent: string): boolean {
    const isUsed = this.foreign!.inherits === true;
    (this.inheritance ??= { count: 0, parent, isUsed }).count += 1;
    return isUsed;
  }

  /** Returns the ACL with which the znode is created. A rename is no more open than before, whatever its parent is. */
  async create(
    item: NewItem,
    checks: ItemChecks,
    isRename = false,
  ): Promise<readonly AclEntry[] | undefined> {
    const { path, args, sourceAcl } = item;
    if (args.acl === undefined) return undefined;
    const ancestor = isRename ? null : await this.ancestorFor(path, checks);
    const inherited = ancestor && this.inherit(args.acl, ancestor, checks);
    const acl = ancestor === null ? args.acl : this.withoutExposure(args.acl, ancestor);
    if (ancestor !== null) this.compareWithParent(path, inherited ?? acl, ancestor);
    // The users of the other tree never had access here, so they lose none.
    if (inherited !== null) return inherited;
    const replaced = this.deleted.size === 0 ? undefined : this.deleted.get(path);
    const before = replaced ? aclView(replaced) : (sourceAcl ?? args.acl);
    if (before !== acl) this.add(item, before, acl, checks);
    return acl;
  }

  /** Call this before the checks have noted the item. */
  setAcl(item: NewItem, now: SeenZnode, stage: number, checks: ItemChecks): void {
    const { parents } = checks;
    const before = parents.aclAt(
      item.path,
      now.acl === null ? (parents.known(item.path) ?? now) : now,
      stage,
    );
    if (item.args.acl !== undefined) this.add(item, before && aclView(before), item.args.acl, checks);
  }

  /** Records a delete that a create of the same path may follow. */
  noteDelete(path: string, { acl }: SeenZnode): void {
    if (acl !== null) this.deleted.set(path, acl);
  }

  private add(
    { path, args }: NewItem,
    before: readonly AclEntry[] | null,
    after: readonly AclEntry[],
    { acls }: ItemChecks,
  ): void {
    // Before 3.7, members do not report all identities for which `auth` is short.
    const stored = (acl: readonly AclEntry[]): AclEntry[] =>
      acl.flatMap((entry) => (acls.asStored([entry]).length > 0 ? acls.asStored([entry]) : entry));
    const isShown = (acl: readonly AclEntry[] | null): boolean =>
      acl !== null && (acls.grants(aclOf(acl), 'READ') || acls.grants(aclOf(acl), 'ADMIN'));
    const isRecorded = this.options.isRecorded === true || args.isRecorded === true;
    if (isRecorded && !(isShown(before) && isShown(after)))
      this.tally.add(path, before?.filter(admitsEveryone) ?? null, after.filter(admitsEveryone), true);
    else this.tally.add(path, before && stored(before), stored(after));
  }

  private async ancestorFor(path: string, checks: ItemChecks): Promise<Ancestor | null> {
    const parent = parentPath(path);
    if (this.last?.parent !== parent) this.last = { parent, ancestor: await ancestorOf(parent, checks) };
    return this.last.ancestor;
  }

  /** Returns null if the znode keeps its own ACL. */
  private inherit(
    own: readonly AclEntry[],
    ancestor: Ancestor,
    checks: ItemChecks,
  ): readonly AclEntry[] | null {
    if (this.foreign?.inherits === undefined) return null;
    const acl = usableAclOf(ancestor, own, checks);
    if (acl === null || isSameAcl(own, acl) || !this.offerAclOf(ancestor.path)) return null;
    const facts = this.inheritance!;
    if (facts.acl === undefined && facts.parent === ancestor.path)
      facts.acl = acl.slice(0, listedEntriesMax).map(withoutHash);
    return acl;
  }

  private compareWithParent(path: string, acl: readonly AclEntry[], { acl: above }: Ancestor): void {
    if (above === null) this.foreign?.tally.add(path, null, []);
    else if (this.foreign !== null && !isSameAcl(acl, above)) this.foreign.tally.add(path, above, acl);
  }

  private withoutExposure(acl: readonly AclEntry[], ancestor: Ancestor): readonly AclEntry[] {
    const above = ancestor.acl ?? [];
    const permission = exposedPermission(above, acl);
    if (!permission) return acl;
    const isProtected = this.options.parentAcl === true || this.foreign?.inherits === true;
    const found = (this.exposed ??= {
      count: 0,
      protectable: 0,
      parent: ancestor.path,
      permission,
      isProtected,
    });
    found.count += 1;
    if (permission === 'WRITE') found.permission = permission;
    if (!ancestor.isUsable || exposedPermission(acl, above) !== undefined) return acl;
    found.protectable += 1;
    return isProtected ? withParentAcl(acl, above) : acl;
  }
}

/** Returns null unless the console can set the inherited ACL, and keeps its own access under it. */
function usableAclOf(
  ancestor: Ancestor,
  own: readonly AclEntry[],
  { acls }: ItemChecks,
): readonly AclEntry[] | null {
  const acl = ancestor.isUsable ? inheritedAcl(own, ancestor.acl!) : null;
  if (acl === null || acl === ancestor.acl) return acl;
  return acls.grants(aclOf(acl), 'READ') && acls.grants(aclOf(acl), 'ADMIN') ? acl : null;
}

/** Returns it with the ACL that it has after the plan, or null if the caller's roles hide that. */
async function ancestorOf(path: string, checks: ItemChecks): Promise<Ancestor | null> {
  const state = await checks.parents.at(path);
  const acl = checks.parents.aclAt(path, state, Infinity);
  if (state.is !== 'existing') return path === '/' ? null : ancestorOf(parentPath(path), checks);
  if (isSystem(checks.cluster.chroot + path) || !currentPermissions(checks.cluster.id).at('read', path))
    return null;
  const keepsAccess = checks.acls.grants(acl, 'READ') && checks.acls.grants(acl, 'ADMIN');
  return {
    path,
    acl: acl && aclView(acl),
    isUsable: acl !== null && hiddenDigest(acl) === null && keepsAccess,
  };
}
