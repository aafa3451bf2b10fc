import 'server-only';
import type { AclEntry } from '@/lib/api/common';
import { ApiError } from '@/lib/api/errors';
import type { ParentAcl } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { NewAcls, type TargetParent } from '@/lib/data/acls/new-acls';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
import { parentPath } from '@/lib/protocol/path';
import { currentPermissions } from '@/lib/services/core/access/decide';
import { identitiesOf, ownIdentities } from '@/lib/services/core/acls/identities';
import { permissionsLostUnder } from '@/lib/services/core/acls/lockout';

/** Reads the ACL that a new child of `path` can copy. */
export async function readParentAcl(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  path: string,
): Promise<ParentAcl> {
  try {
    const { acl } = (await client.getACL(path)).value;
    const entries = aclView(acl);
    if (hiddenDigest(entries) !== null) return { state: 'unreadable', acl: null };
    // The member is asked only if needed. It may see another address, a certificate or the superuser.
    const locksOut =
      permissionsLostUnder(acl, ownIdentities(cluster, client)).length > 0 &&
      permissionsLostUnder(acl, await identitiesOf(cluster, client)).length > 0;
    return { state: locksOut ? 'lockout' : 'usable', acl: entries };
  } catch (error) {
    if (!isKeeperError(error, 'NOAUTH')) throw error;
    return { state: 'unreadable', acl: null };
  }
}

async function nearestExisting(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  path: string,
): Promise<TargetParent | null> {
  const isHidden = !currentPermissions(cluster.id).at('read', path);
  try {
    return { path, acl: aclView((await client.getACL(path)).value.acl), isHidden };
  } catch (error) {
    if (isKeeperError(error, 'NOAUTH')) return { path, acl: null };
    if (!isKeeperError(error, 'NONODE')) throw error;
    return path === '/' ? null : nearestExisting(cluster, client, parentPath(path));
  }
}

/** Returns the ACL of a new znode whose request names none. */
export async function defaultAclAt(
  cluster: ClusterSettings,
  client: ZooKeeperClient,
  path: string,
): Promise<readonly AclEntry[]> {
  const nearest = (at: string) => nearestExisting(cluster, client, at);
  const { acl } = await new NewAcls('explicit', {}, { nearest }).decide(path, null);
  if (acl !== null) return acl;
  const message = `The parent of ${path} is protected, and its ACL cannot be read. Name the ACL of the new znode in "acl".`;
  throw new ApiError('ACL_UNDECIDED', message, { path });
}
