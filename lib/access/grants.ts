import { accessPattern, intersectPatterns, patternCoversSubtree, type PathPattern } from './path-pattern';
import {
  effectivePermissions,
  grantedPermissions,
  rolePermissions,
  type RolePermission,
} from './permissions';
import {
  appliesToCluster,
  isAssignedTo,
  roleSubjectsOf,
  type Claims,
  type Role,
  type RuleScope,
} from './roles';

/** Lists permissions, for pages and commands. Requests are decided by `ClusterPermissions`. */

/** The most that a token may do. A token without limits has all of its owner's permissions. */
export interface TokenLimits {
  readonly can: readonly RolePermission[];
  readonly clusters: readonly string[] | null;
  readonly paths: readonly string[] | null;
}

export interface Holder {
  readonly claims: Claims;
  readonly limits: TokenLimits | null;
}

type Patterns = RuleScope['paths'];
type Grant = Pick<Role, 'can' | 'paths'>;

/** These apply to a whole cluster, so a grant for some of its paths has no effect. */
const wholeClusterPermissions: ReadonlySet<RolePermission> = new Set(['members', 'metrics']);

/** A token that is limited to clusters or paths never has `settings`, which applies to the whole console. */
export function permissionsWithin({ can, clusters, paths }: TokenLimits): ReadonlySet<RolePermission> {
  const isScoped = clusters !== null || paths !== null;
  return grantedPermissions(isScoped ? can.filter((permission) => permission !== 'settings') : can);
}

function intersect(left: Patterns, right: Patterns): readonly PathPattern[] | null {
  if (left === null || right === null) return left ?? right;
  return left.flatMap((one) => right.flatMap((other) => intersectPatterns(one, other) ?? []));
}

/** Returns a grant for each role that the holder can use in the cluster. `read` is listed with `metrics`. */
export function grantsOf(roles: readonly Role[], { claims, limits }: Holder, cluster: string): Grant[] {
  if (limits?.clusters?.includes(cluster) === false) return [];
  const names = roleSubjectsOf(claims);
  const allowed = limits && effectivePermissions(permissionsWithin(limits));
  const allowedPaths = limits?.paths?.map(accessPattern) ?? null;
  return roles
    .filter((role) => appliesToCluster(role, cluster) && isAssignedTo(role, names))
    .map(({ can, paths }) => ({
      can: new Set([...effectivePermissions(can)].filter((permission) => allowed?.has(permission) ?? true)),
      paths: intersect(paths, allowedPaths),
    }))
    .filter(({ can, paths }) => can.size > 0 && paths?.length !== 0);
}

/** Returns the permissions that the holder can use somewhere in these clusters, or in the console itself. */
export function usablePermissions(
  roles: readonly Role[],
  holder: Holder,
  clusters: readonly string[],
): RolePermission[] {
  const grants = clusters.flatMap((cluster) => grantsOf(roles, holder, cluster));
  const isWhole = ({ paths }: Grant): boolean => paths?.some((one) => patternCoversSubtree(one, '/')) ?? true;
  return rolePermissions.filter((permission) =>
    permission === 'settings'
      ? hasSettings(roles, holder)
      : grants.some(
          (grant) =>
            grant.can.has(permission) && (!wholeClusterPermissions.has(permission) || isWhole(grant)),
        ),
  );
}

/** `settings` needs a role for the whole console. */
export const grantsSettings = ({ can, clusters, paths }: Role): boolean =>
  can.has('settings') && clusters === null && paths === null;

export function hasSettings(roles: readonly Role[], { claims, limits }: Holder): boolean {
  if (limits !== null && !permissionsWithin(limits).has('settings')) return false;
  const names = roleSubjectsOf(claims);
  return roles.some((role) => grantsSettings(role) && isAssignedTo(role, names));
}
