import { admitsEveryone } from './everyone';
import { permissions, type Acl } from './data';

/** What an ACL lets a client do that has no credentials. */

const { READ, WRITE, CREATE, DELETE, ADMIN } = permissions;

/** The permissions that change a znode, its children or its ACL. */
export const changePermissions = WRITE | CREATE | DELETE | ADMIN;

/**
 * Returns the permission bits that everyone has, or can get: with ADMIN, a client can grant itself all others. Members
 * do not check an empty ACL.
 */
export function everyonesPermissions(acl: readonly Acl[]): number {
  const granted = acl.reduce((bits, entry) => (admitsEveryone(entry) ? bits | entry.perms : bits), 0);
  const all = READ | changePermissions;
  return acl.length === 0 || (granted & ADMIN) !== 0 ? all : granted & all;
}
