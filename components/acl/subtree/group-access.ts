import type { AclIdentity } from '@/lib/api/acl-change';
import { coversAddress, hashMarkOf, identityText, matchesIdentity } from '@/lib/api/acl-findings';
import { allPermissions, permissionLetters } from '@/lib/api/acl-rules';
import type { AclGroup } from '@/lib/api/acl-scans';
import type { AclEntry, PermissionName } from '@/lib/api/common';

/** Returns the entries that give an identity more than everyone has. ZooKeeper adds up entries, and so does this. */
export function accessOfGroup({ acl, everyone }: AclGroup): AclEntry[] {
  return acl
    .filter(({ permissions }) => permissions.some((name) => !everyone.includes(name)))
    .map((entry) => ({
      ...entry,
      permissions: allPermissions.filter(
        (name) => entry.permissions.includes(name) || everyone.includes(name),
      ),
    }));
}

/**
 * Whether the summary sentences omit an entry or add to its permissions.
 * They are then ambiguous, so the row also lists the entries.
 */
export const isSimplified = ({ acl, everyone }: AclGroup): boolean =>
  acl.some(
    ({ scheme, permissions }) =>
      everyone.some((name) => !permissions.includes(name)) ||
      permissions.length === 0 ||
      (scheme !== 'world' && permissions.every((name) => everyone.includes(name))),
  );

export const lettersOf = (permissions: readonly PermissionName[]): string =>
  permissionLetters(permissions).replaceAll('-', '');

/** Returns the entries in ZooKeeper's notation, without the hashes of digests. */
export const entriesText = ({ acl }: AclGroup, markOf: (identity: AclIdentity) => string | null): string =>
  acl
    .map((entry) => [identityText(entry), markOf(entry) ?? [], lettersOf(entry.permissions)].flat().join(':'))
    .join(', ');

export const isOpenGroup = ({ everyone }: AclGroup): boolean => everyone.some((name) => name !== 'READ');

/**
 * Filters ACLs by identity.
 * Substring matches count only if nothing matches exactly, so `digest:app` does not also list `digest:app2`.
 */
export function groupsOfIdentity(groups: readonly AclGroup[], text: string): readonly AclGroup[] {
  if (text === '') return groups;
  const exact = groups.filter(({ acl }) =>
    acl.some((entry) => identityText(entry) === text || coversAddress(entry, text)),
  );
  return exact.length > 0
    ? exact
    : groups.filter(({ acl }) => acl.some((entry) => matchesIdentity(entry, text)));
}

/** Returns a function that gives the start of a digest's hash if the user has several, and otherwise null. */
export function hashMarks(groups: readonly AclGroup[]): (identity: AclIdentity) => string | null {
  const hashes = new Map<string, Set<string>>();
  for (const { scheme, id } of groups.flatMap(({ acl }) => acl)) {
    const [user = '', hash = 'x'] = id.split(':');
    if (scheme === 'digest' && hash !== 'x')
      hashes.set(user, (hashes.get(user) ?? new Set<string>()).add(hash));
  }
  return ({ scheme, id }) => {
    const [user = '', hash = 'x'] = id.split(':');
    const hasSeveral = scheme === 'digest' && hash !== 'x' && hashes.get(user)!.size > 1;
    return hasSeveral ? hashMarkOf(id) : null;
  };
}
