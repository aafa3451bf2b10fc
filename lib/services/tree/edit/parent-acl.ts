import 'server-only';
import type { ParentAcl } from '@/lib/api/znodes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { ClusterSettings } from '@/lib/config/settings';
import { aclView, hiddenDigest } from '@/lib/protocol/acl';
import { isKeeperError } from '@/lib/protocol/errors';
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
