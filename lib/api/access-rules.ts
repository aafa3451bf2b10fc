import { admitsEveryone } from '@/lib/protocol/everyone';
import { allPermissions, diffAcl, withSameHashesHidden } from './acl-rules';
import type { AclEntry, PermissionName } from './common';

/** The one rule for what an ACL before and after means for clients. Every review uses it, also those of zkData. Pure. */

/** `keeps` is stated only where everyone loses a permission that the identity still has through its own entry. */
export const accessVerbs = ['gains', 'loses', 'keeps'] as const;

export interface AccessChange extends AclEntry {
  readonly verb: (typeof accessVerbs)[number];
}

type Names = readonly PermissionName[];

const without = (names: Names, ...others: Names[]): PermissionName[] =>
  allPermissions.filter((name) => names.includes(name) && !others.some((one) => one.includes(name)));

const publicOf = (acl: readonly AclEntry[]): Names =>
  acl.filter(admitsEveryone).flatMap(({ permissions }) => permissions);

const namedIn = (acl: readonly AclEntry[]): AclEntry[] => acl.filter((entry) => !admitsEveryone(entry));

/** Members add up entries, so an identity neither gains what everyone had, nor loses what everyone still has. */
export function accessChanges(before: readonly AclEntry[], after: readonly AclEntry[]): AccessChange[] {
  const had = publicOf(before);
  const has = publicOf(after);
  const lost = without(had, has);
  const changes: AccessChange[] = [
    { scheme: 'world', id: 'anyone', verb: 'gains', permissions: without(has, had) },
    { scheme: 'world', id: 'anyone', verb: 'loses', permissions: lost },
  ];
  for (const { scheme, id, ...own } of diffAcl(...withSameHashesHidden(namedIn(before), namedIn(after)))) {
    const gains = without(own.after, own.before, had);
    const isSpared = lost.some((name) => own.after.includes(name));
    changes.push(
      { scheme, id, verb: 'gains', permissions: gains },
      { scheme, id, verb: 'loses', permissions: without(own.before, own.after, has) },
      { scheme, id, verb: 'keeps', permissions: isSpared ? without(own.after, gains) : [] },
    );
  }
  return changes.filter(({ permissions }) => permissions.length > 0);
}

/** With Admin, a client can grant itself the other permissions. */
function reachOf(acl: readonly AclEntry[]): Names {
  const names = publicOf(acl);
  return names.includes('ADMIN') ? allPermissions : names;
}

/** Returns what `acl` lets everyone do with a value, and `other` does not. */
export function exposedPermission(
  other: readonly AclEntry[],
  acl: readonly AclEntry[],
): 'READ' | 'WRITE' | undefined {
  const gained = without(reachOf(acl), reachOf(other));
  return (['WRITE', 'READ'] as const).find((name) => gained.includes(name));
}

/** Returns what everyone gains, if that is worth a warning. On a znode that everyone could change, only its value counts. */
export function openedPermissions(before: readonly AclEntry[], after: readonly AclEntry[]): PermissionName[] {
  const had = publicOf(before);
  const wasOpen = had.some((name) => name !== 'READ');
  return wasOpen && exposedPermission(before, after) === undefined ? [] : without(publicOf(after), had);
}

const openEntries: readonly AclEntry[] = [
  { scheme: 'world', id: 'anyone', permissions: [...allPermissions] },
];

/** Whether not everyone can read and write the value. */
export const isProtectedAcl = (acl: readonly AclEntry[]): boolean =>
  exposedPermission(acl, openEntries) !== undefined;

/**
 * Returns the ACL that a new znode takes from a protected parent, or null. A secret below a public parent stays secret,
 * so it takes only the parent's named entries.
 */
export function inheritedAcl(
  own: readonly AclEntry[],
  parent: readonly AclEntry[],
): readonly AclEntry[] | null {
  if (!isProtectedAcl(parent)) return null;
  const acl = exposedPermission(own, parent) === undefined ? parent : namedIn(parent);
  return acl.length === 0 ? null : acl;
}

/** Replaces the entries for everyone with the parent's ACL. Those of applications stay. */
export function withParentAcl(own: readonly AclEntry[], parent: readonly AclEntry[]): AclEntry[] {
  return diffAcl(parent, namedIn(own)).map(({ scheme, id, before, after }) => ({
    scheme,
    id,
    permissions: without([...before, ...after]),
  }));
}
