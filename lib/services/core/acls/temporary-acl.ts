import { isIPv4 } from 'node:net';
import type { ZooKeeperClient } from '@/lib/client/client';
import { permissions, type Acl, type PermissionName } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { aclGrants, type AclIdentity } from './lockout';

/**
 * The ACL of a restored parent whose own ACL would lock the restoring client out. It is that ACL plus one entry for the
 * client, and lasts until the children exist and the sequence counter has advanced. Jobs and zkData share this.
 */

export interface Restorer {
  readonly identities: readonly AclIdentity[];
  /** The narrowest id that is certain to match the client. */
  readonly grantee: AclIdentity;
}

export const anyone: AclIdentity = { scheme: 'world', id: 'anyone' };

/** `own` are the identities that the client logs in with. Those of Kerberos and certificates have no id. */
export async function restorerOf(client: ZooKeeperClient, own: readonly AclIdentity[]): Promise<Restorer> {
  const reported = await client.whoAmI().then(
    ({ value }) => value,
    (error: unknown) => {
      if (isKeeperError(error, 'UNIMPLEMENTED')) return [];
      throw error;
    },
  );
  const logins = own.filter(({ scheme, id }) => scheme !== 'ip' && (id !== '' || reported.length === 0));
  // Behind NAT or a tunnel, only the member knows the client's address. It reports a digest without its hash.
  const seen = reported.length > 0 ? reported : [{ scheme: 'ip', id: client.localAddress ?? '' }];
  const identities = [...logins, ...seen.filter(({ scheme }) => scheme !== 'digest')];
  // Members replace `auth` with the client's logins, whatever their digest algorithm is.
  if (identities.some(({ scheme }) => ['digest', 'sasl', 'x509'].includes(scheme)))
    return { identities, grantee: { scheme: 'auth', id: '' } };
  // Most releases reject IPv6 addresses in ACLs.
  return { identities, grantee: reported.find(({ scheme, id }) => scheme === 'ip' && isIPv4(id)) ?? anyone };
}

/** Whether anyone may create children and advance the counter, so that the client's identity does not matter. */
export const isOpenToRestores = (acl: readonly Acl[]): boolean =>
  !needsTemporaryAcl(acl, { identities: [] }, true);

/** `advances` is set if the sequence counter must advance too, which needs to read the Stat and to delete children. */
export function needsTemporaryAcl(
  acl: readonly Acl[],
  { identities }: Pick<Restorer, 'identities'>,
  advances: boolean,
): boolean {
  const grants = (name: PermissionName): boolean => aclGrants(acl, permissions[name], identities);
  return !grants('CREATE') || (advances && !(grants('DELETE') && (grants('READ') || grants('ADMIN'))));
}

/** ADMIN lets the client set the final ACL and read the Stat. READ and WRITE are never added, so the value stays protected. */
const addedPermissions = (advances: boolean): number =>
  permissions.CREATE | permissions.ADMIN | (advances ? permissions.DELETE : 0);

export const temporaryAcl = (acl: readonly Acl[], { grantee }: Restorer, advances: boolean): Acl[] => [
  ...acl,
  { ...grantee, perms: addedPermissions(advances) },
];

/** Whether `current` is a temporary form of `final`, as an interrupted run leaves it. */
export function isTemporaryAcl(current: readonly Acl[], final: readonly Acl[]): boolean {
  // Members have replaced an `auth` entry with the client's logins.
  const isFrom = (entry: Acl, { scheme, id, perms }: Acl): boolean =>
    entry.perms === perms && (scheme === 'auth' || (entry.scheme === scheme && entry.id === id));
  const added = current.filter((entry) => !final.some((one) => isFrom(entry, one)));
  return (
    final.every((one) => current.some((entry) => isFrom(entry, one))) &&
    [false, true].some(
      (advances) => added.length > 0 && added.every(({ perms }) => perms === addedPermissions(advances)),
    )
  );
}
