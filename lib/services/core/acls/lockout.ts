import { isIP } from 'node:net';
import { permissions, type Acl, type PermissionName } from '@/lib/protocol/data';

/**
 * Checks whether an ACL would lock the console out. Like a member, it grants access if any entry has the permission and
 * matches one of the console's known identities.
 */

export interface AclIdentity {
  readonly scheme: string;
  /** In ACL form: `user:hash` for a digest. */
  readonly id: string;
}

export type EssentialPermission = 'ADMIN' | 'READ';

/** The schemes that authenticate a client. An `auth` entry expands to every identity with one of them. */
export const authenticating: readonly string[] = ['digest', 'x509', 'sasl'];

function ipv4Bits(address: string): number | null {
  if (isIP(address) !== 4) return null;
  return address.split('.').reduce((bits, part) => ((bits << 8) | Number(part)) >>> 0, 0);
}

/** Only IPv4 is compared by mask; IPv6 entries match when they are the same text, as in 3.9.4 without a prefix. */
function ipMatches(entryId: string, address: string): boolean {
  const [text = '', prefix = '32'] = entryId.split('/');
  const entryBits = ipv4Bits(text);
  const addressBits = ipv4Bits(address.replace(/^::ffff:/i, ''));
  if (entryBits === null || addressBits === null) return text === address;
  const length = Number(prefix);
  const mask = length === 0 ? 0 : (0xffffffff << (32 - length)) >>> 0;
  return (entryBits & mask) >>> 0 === (addressBits & mask) >>> 0;
}

function matches(entry: Acl, identities: readonly AclIdentity[]): boolean {
  if (entry.scheme === 'world') return entry.id === 'anyone';
  if (entry.scheme === 'auth') return identities.some((identity) => authenticating.includes(identity.scheme));
  return identities.some((identity) => {
    if (identity.scheme !== entry.scheme) return false;
    return entry.scheme === 'ip' ? ipMatches(entry.id, identity.id) : identity.id === entry.id;
  });
}

/** Whether the ACL grants a permission bit to one of the identities. The superuser may do everything. */
export function aclGrants(
  acl: readonly Acl[],
  permission: number,
  identities: readonly AclIdentity[],
): boolean {
  if (identities.some((identity) => identity.scheme === 'super')) return true;
  return acl.some((entry) => (entry.perms & permission) !== 0 && matches(entry, identities));
}

export function permissionsLostUnder(
  acl: readonly Acl[],
  identities: readonly AclIdentity[],
): EssentialPermission[] {
  return (['ADMIN', 'READ'] as const).filter((need) => !aclGrants(acl, permissions[need], identities));
}

/**
 * Returns what the console loses when an ACL is replaced. Before 3.7, the id of a login by Kerberos or a certificate is
 * empty, so any entry of its scheme may be the console's.
 */
export function permissionsLostBy(
  before: readonly Acl[],
  after: readonly Acl[],
  identities: readonly AclIdentity[],
  logins: readonly AclIdentity[],
): EssentialPermission[] {
  const lacked = permissionsLostUnder(before, identities);
  return permissionsLostUnder(after, [...identities, ...logins]).filter((name) => {
    if (!lacked.includes(name)) return true;
    const holders = (acl: readonly Acl[]): Acl[] =>
      acl.filter(({ perms }) => (perms & permissions[name]) !== 0);
    const dropped = holders(before).filter(
      ({ scheme, id }) => !holders(after).some((entry) => entry.scheme === scheme && entry.id === id),
    );
    return dropped.some(({ scheme }) => logins.some((one) => one.scheme === scheme && one.id === ''));
  });
}

/** Like `aclGrants`, but an unknown ACL counts as granting the permission. */
export function aclMayGrant(
  acl: readonly Acl[] | null,
  permission: PermissionName,
  identities: readonly AclIdentity[],
): boolean {
  return acl === null || aclGrants(acl, permissions[permission], identities);
}
