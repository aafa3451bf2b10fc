import 'server-only';
import type { ClusterSettings } from '@/lib/config/settings';
import { hiddenDigest } from '@/lib/protocol/acl';
import { permissions, type Acl, type PermissionName } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { reportedIdentities } from '@/lib/services/core/acls/identities';
import { aclGrants } from '@/lib/services/core/acls/lockout';
import { withApiErrors } from '@/lib/services/core/clusters/failures';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { requirePath } from '@/lib/services/core/clusters/views';
import { foreignIdentities } from '@/lib/services/core/trees/copy-access';
import { skipsAcls } from '@/lib/services/ensemble/members/line-in-force';

/** Returns which of WRITE and ADMIN the members are known to deny the console on a znode. */
export function readDenied(cluster: ClusterSettings, path: string): Promise<('WRITE' | 'ADMIN')[]> {
  requirePath(path);
  const session = clusterSession(cluster);
  return withApiErrors(session, path, async () => {
    const client = session.use();
    const read = await client.getACL(path).catch((error: unknown) => {
      if (!isKeeperError(error, 'NOAUTH') && !isKeeperError(error, 'NONODE')) throw error;
    });
    const acl = read?.value.acl ?? [];
    const reported = await reportedIdentities(client);
    const hasLogin =
      cluster.credentials.length > 0 || (cluster.sasl ?? cluster.kerberos ?? cluster.tls) !== null;
    // Members before 3.7 report neither a superuser nor the address that they see.
    if (reported.length === 0 ? hasLogin : reported.some(({ scheme }) => scheme === 'super')) return [];
    const isForeign = foreignIdentities(cluster);
    const knowsIpv4 = reported.some(({ scheme, id }) => scheme === 'ip' && !id.includes(':'));
    const mayAdmit = (entry: Acl, name: PermissionName): boolean => {
      if (entry.scheme === 'ip' && knowsIpv4) return aclGrants([entry], permissions[name], reported);
      if (name === 'ADMIN' && hiddenDigest([entry]) !== null) return false;
      return (entry.perms & permissions[name]) !== 0 && !isForeign(entry);
    };
    const lacks = (name: PermissionName): boolean => !acl.some((entry) => mayAdmit(entry, name));
    const denied = (['WRITE', 'ADMIN'] as const).filter(lacks);
    // Reading the ACL needs READ or ADMIN. If that succeeded without either, the member does not enforce ACLs.
    if (denied.length === 0 || (lacks('READ') && lacks('ADMIN'))) return [];
    // If `skipACL` is unknown, enforcement is still certain for the bundled ensemble,
    // and for a member that hides digest hashes.
    const hidesHashes = hiddenDigest(acl) !== null && lacks('ADMIN');
    return ((await skipsAcls(cluster)) ?? !(hidesHashes || cluster.bundled)) ? [] : denied;
  });
}
