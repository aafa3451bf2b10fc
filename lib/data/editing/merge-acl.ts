import { allPermissions, permissionLetters } from '@/lib/api/acl-rules';
import type { AclEntry } from '@/lib/api/common';
import { mapSides, type Merger } from './edit';
import { mergeEntries } from './merge-entries';

export type Acl = readonly AclEntry[];

/** ZooKeeper allows several entries for one identity, and adds up their permissions. */
function byIdentity(acl: Acl): Map<string, AclEntry> {
  const entries = new Map<string, AclEntry>();
  for (const entry of acl) {
    const identity = `${entry.scheme}:${entry.id}`;
    const granted = [...entry.permissions, ...(entries.get(identity)?.permissions ?? [])];
    entries.set(identity, { ...entry, permissions: allPermissions.filter((name) => granted.includes(name)) });
  }
  return entries;
}

const letters = ({ permissions }: AclEntry): string => permissionLetters(permissions);

const canonical = (acl: Acl): string =>
  JSON.stringify(acl.map((entry) => `${entry.scheme}:${entry.id}:${letters(entry)}`).sort());

/** Merges ACLs by entry. Two different changes of one identity overlap, because together they may grant what neither user wanted. Pure. */
export const aclMerger: Merger<Acl> = {
  same: (one, other) => canonical(one) === canonical(other),
  merge: (sides, resolve) => [...mergeEntries(mapSides(sides, byIdentity), letters, resolve).values()],
};
