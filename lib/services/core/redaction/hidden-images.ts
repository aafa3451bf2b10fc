import 'server-only';
import type { NodeImage } from '@/lib/api/changes';
import { aclOf } from '@/lib/protocol/acl';
import { permissions, type Acl, type PermissionName } from '@/lib/protocol/data';
import { mayDo, type Identity } from '../acls/lockout';

/**
 * A recorder sees every value and ACL, whatever ACLs say. Of these the console shows what a member would show it: a value needs READ, an ACL
 * needs READ or ADMIN, and the digests in it need ADMIN.
 */

/** An ACL that is null may not be read, or is not known. */
export type KnownAcl = readonly Acl[] | null;

const hasAll = (acls: readonly KnownAcl[], permission: PermissionName, who: readonly Identity[]): boolean =>
  acls.every((acl) => acl !== null && mayDo(acl, permissions[permission], who));

/** `later` are ACLs that the znode got afterwards: a value that was closed since is not shown either. */
export function shownImage(
  image: NodeImage,
  who: readonly Identity[],
  later: readonly KnownAcl[],
): NodeImage {
  const acls = [image.acl === null ? null : aclOf(image.acl), ...later];
  const [reads, administers] = [hasAll(acls, 'READ', who), hasAll(acls, 'ADMIN', who)];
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
