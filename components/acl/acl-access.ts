import { aclIdError, allPermissions } from '@/lib/api/acl-rules';
import type { AclEntry, PermissionName } from '@/lib/api/common';

/** Members mask the hash as `user:x` for clients that may not change the ACL. That is not an input error. */
export const hasMaskedHash = ({ scheme, id }: AclEntry): boolean =>
  scheme === 'digest' && /^[^:]+:x$/.test(id);

/** An address range of length 0 matches every client of its IP version, which needs no credentials. */
export const isEveryone = ({ scheme, id }: AclEntry): boolean =>
  scheme === 'world' || (scheme === 'ip' && id.endsWith('/0'));

/** Returns the keys of the notes that say which clients the ranges of length 0 admit. */
export function rangeNotesOf(acl: readonly AclEntry[]): ('onlyIpv4' | 'onlyIpv6')[] {
  const ranges = acl.filter((entry) => entry.scheme === 'ip' && isEveryone(entry));
  return [...new Set(ranges.map(({ id }) => (id.includes(':') ? 'onlyIpv6' : 'onlyIpv4')))];
}

export interface AclAccess {
  /** What each identity can do. ZooKeeper adds up entries, so this includes the permissions of `world`. */
  readonly grants: readonly AclEntry[];
  /** What any other client can do. */
  readonly others: readonly PermissionName[];
  /** Only a superuser could change the ACL again. */
  readonly hasNoAdmin: boolean;
}

/** Returns the access that an ACL gives. An unsaved entry counts once it is complete. */
export function accessOf(entries: readonly AclEntry[], isDraft: boolean): AclAccess {
  const complete = entries.filter(
    (entry) => !isDraft || hasMaskedHash(entry) || aclIdError(entry.scheme, entry.id) === null,
  );
  const permissionsOf = (scheme: string, id: string): PermissionName[] =>
    allPermissions.filter((name) =>
      complete.some(
        (entry) =>
          (isEveryone(entry) || (entry.scheme === scheme && entry.id === id)) &&
          entry.permissions.includes(name),
      ),
    );
  const named = complete.filter(({ scheme, permissions }) => scheme !== 'world' && permissions.length > 0);
  const identities = new Map(named.map(({ scheme, id }) => [`${scheme}:${id}`, { scheme, id }]));
  return {
    grants: [...identities.values()].map(({ scheme, id }) => ({
      scheme,
      id,
      permissions: permissionsOf(scheme, id),
    })),
    others: permissionsOf('world', 'anyone'),
    hasNoAdmin: !complete.some(({ permissions }) => permissions.includes('ADMIN')),
  };
}
