import { permissions, type Acl, type PermissionName } from './data';

/** An ACL entry with named permissions, as used by people and in files. */
export interface NamedAcl {
  readonly scheme: string;
  readonly id: string;
  readonly permissions: readonly PermissionName[];
}

const names = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ADMIN'] as const;

export function aclView(
  acl: readonly Acl[],
): { scheme: string; id: string; permissions: PermissionName[] }[] {
  return acl.map(({ scheme, id, perms }) => ({
    scheme,
    id,
    permissions: names.filter((name) => (perms & permissions[name]) !== 0),
  }));
}

/**
 * Members hide ACL digests from clients without ADMIN permission on the znode: `alice:x` replaces alice's digest.
 * Writing such an ACL back would lock alice out, because no password has that digest.
 */
export function hiddenDigest(acl: readonly Pick<NamedAcl, 'scheme' | 'id'>[]): string | null {
  return acl.find(({ scheme, id }) => scheme === 'digest' && /^[^:]*:x$/.test(id))?.id ?? null;
}

export function aclOf(entries: readonly NamedAcl[]): Acl[] {
  return entries.map((entry) => ({
    scheme: entry.scheme,
    id: entry.id,
    perms: entry.permissions.reduce((mask, name) => mask | permissions[name], 0),
  }));
}
