import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import type { JobView } from '@/lib/api/jobs';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isSystem, parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import type { NewItem } from '../items/item';
import type { ItemChecks } from './item-checks';

/** Finds new znodes that are more open than the existing znode above them. ZooKeeper's ACLs are not inherited. */

interface Ancestor {
  readonly path: string;
  /** Empty if the console may not read it. */
  readonly acl: readonly AclEntry[];
  readonly isUsable: boolean;
}

const isPublic = (acl: readonly AclEntry[], name: 'READ' | 'WRITE' | 'ADMIN'): boolean =>
  acl.some(({ scheme, permissions }) => scheme === 'world' && permissions.includes(name));

/** With Admin, a client can grant itself the other permissions. */
const gainOf = (acl: readonly AclEntry[], over: readonly AclEntry[]): 'READ' | 'WRITE' | undefined =>
  (['WRITE', 'READ'] as const).find(
    (name) =>
      !isPublic(over, name) && (isPublic(acl, name) || (isPublic(acl, 'ADMIN') && !isPublic(over, 'ADMIN'))),
  );

export class Exposure {
  found: JobView['exposed'];
  /** Most items have the same parent as the one before. */
  private last: { readonly parent: string; readonly ancestor: Ancestor | null } | null = null;

  constructor(private readonly isProtected = false) {}

  /** Returns the ACL with which the znode is created. */
  async check(
    { path, args: { acl } }: NewItem,
    checks: ItemChecks,
  ): Promise<readonly AclEntry[] | undefined> {
    const parent = parentPath(path);
    if (this.last?.parent !== parent) this.last = { parent, ancestor: await ancestorOf(parent, checks) };
    const { ancestor } = this.last;
    const permission = acl && ancestor && gainOf(acl, ancestor.acl);
    if (!permission) return acl;
    const { isProtected } = this;
    const found = (this.found ??= {
      count: 0,
      protectable: 0,
      parent: ancestor.path,
      permission,
      isProtected,
    });
    found.count += 1;
    if (permission === 'WRITE') found.permission = permission;
    if (!ancestor.isUsable || gainOf(ancestor.acl, acl) !== undefined) return acl;
    found.protectable += 1;
    return isProtected ? ancestor.acl : acl;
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
