import { usablePermissions } from '../grants';
import type { RolePermission } from '../permissions';
import type { Role } from '../roles';
import type { TokenRecord } from './tokens';
import type { Users } from './users';

export interface TokenContext {
  readonly users: Users;
  readonly roles: readonly Role[];
  readonly clusters: readonly string[];
  readonly now: number;
}

/** Returns what a token can do now: what both its limits and the present roles allow. */
export function permissionsOfToken(
  { name, owner, way, groups: lastGroups, limits, ends, isSuspended }: TokenRecord,
  { users, roles, clusters, now }: TokenContext,
): RolePermission[] {
  const groups = owner !== null && way === 'password' ? users.find(owner)?.groups : lastGroups;
  if (groups === undefined || isSuspended || (ends !== null && ends <= now)) return [];
  const claims =
    owner === null ? { user: null, groups: [], token: name } : { user: owner, groups, token: null };
  const usable = usablePermissions(roles, { claims, limits }, clusters);
  // `read` includes `metrics`, so that is listed only if it was chosen or is all that the token can read.
  const isImplied = usable.includes('read') && limits?.can.includes('metrics') !== true;
  return usable.filter((permission) => permission !== 'metrics' || !isImplied);
}
