import 'server-only';
import { LRUCache } from 'lru-cache';
import { exposedPermission, withParentAcl } from '@/lib/api/access-rules';
import { AccessTally } from '@/lib/api/access-tally';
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
  /** Empty if the console may not read it. */
  readonly acl: readonly AclEntry[];
  readonly isUsable: boolean;
}

export interface AccessOptions {
  /** New znodes that would be more open than their parent get its ACL. */
  readonly parentAcl?: boolean | undefined;
  /** All ACLs come from a recorder, which also has those that members hide from the console. */
  readonly isRecorded?: boolean;
}

const deletedMax = 100_000;

export class AccessCheck {
  private readonly tally = new AccessTally();
  private exposed: JobView['exposed'];
  /** Most items have the same parent as the one before. */
  private last: { readonly parent: string; readonly ancestor: Ancestor | null } | null = null;
  private readonly deleted = new LRUCache<string, readonly Acl[]>({ max: deletedMax });

  constructor(private readonly options: AccessOptions = {}) {}

  facts(): Pick<JobView, 'access' | 'exposed'> {
    return { access: this.tally.statement(), exposed: this.exposed };
  }

  /** Returns the ACL with which the znode is created. A rename is no more open than before, whatever its parent is. */
  async create(
    item: NewItem,
    checks: ItemChecks,
    isRename = false,
  ): Promise<readonly AclEntry[] | undefined> {
    const { path, args, sourceAcl } = item;
    if (args.acl === undefined) return undefined;
    const acl = isRename ? args.acl : await this.belowAncestor(path, args.acl, checks);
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

  private async belowAncestor(
    path: string,
    acl: readonly AclEntry[],
    checks: ItemChecks,
  ): Promise<readonly AclEntry[]> {
    const parent = parentPath(path);
    if (this.last?.parent !== parent) this.last = { parent, ancestor: await ancestorOf(parent, checks) };
    const { ancestor } = this.last;
    const permission = ancestor && exposedPermission(ancestor.acl, acl);
    if (!permission) return acl;
    const isProtected = this.options.parentAcl === true;
    const found = (this.exposed ??= {
      count: 0,
      protectable: 0,
      parent: ancestor.path,
      permission,
      isProtected,
    });
    found.count += 1;
    if (permission === 'WRITE') found.permission = permission;
    if (!ancestor.isUsable || exposedPermission(acl, ancestor.acl) !== undefined) return acl;
    found.protectable += 1;
    return isProtected ? withParentAcl(acl, ancestor.acl) : acl;
  }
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
    acl: aclView(acl ?? []),
    isUsable: acl !== null && hiddenDigest(acl) === null && keepsAccess,
  };
}
