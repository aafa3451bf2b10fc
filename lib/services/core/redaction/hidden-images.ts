import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { aclOf } from '@/lib/protocol/acl';
import { permissions, type Acl, type PermissionName } from '@/lib/protocol/data';
import { aclGrants, type AclIdentity } from '../acls/lockout';

/**
 * A recorder sees every value and ACL. The console shows only what a member would have let it read: a value needs READ,
 * an ACL needs READ or ADMIN, and its digests need ADMIN.
 */

/** Null if the ACL is unreadable or unknown. */
export type KnownAcl = readonly Acl[] | null;

const hasAll = (
  acls: readonly KnownAcl[],
  permission: PermissionName,
  identities: readonly AclIdentity[],
): boolean => acls.every((acl) => acl !== null && aclGrants(acl, permissions[permission], identities));

/** `later` lists the znode's later ACLs. A value that has been restricted since is hidden too. */
export function shownImage(
  image: NodeImage,
  identities: readonly AclIdentity[],
  later: readonly KnownAcl[],
): NodeImage {
  const acls = [image.acl === null ? null : aclOf(image.acl), ...later];
  const reads = hasAll(acls, 'READ', identities);
  const administers = hasAll(acls, 'ADMIN', identities);
  if (reads && administers) return image;
  const acl = (image.acl ?? []).map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: `${entry.id.split(':')[0]}:x` } : entry,
  );
  return {
    ...image,
    ...(!reads && { data: null, dataHash: null, dataOmitted: 'noAuth' as const }),
    ...(!administers && { acl: reads ? acl : null, aclHash: null }),
  };
}
