import { ChildFilter } from './child-filter';
import { dnKey, foldedName, shortNameOf } from './dn';
import {
  childPattern,
  patternMatchesPath,
  patternCoversSubtree,
  mayMatchDescendant,
  type PathPattern,
} from './path-pattern';
import { effectivePermissions, type RolePermission } from './permissions';

/** Roles only grant permissions. Anything that no role grants is denied. */

/** The clusters and paths that a rule applies to. Null means all. */
export interface RuleScope {
  readonly clusters: readonly string[] | null;
  readonly paths: readonly PathPattern[] | null;
}

export interface Role extends RuleScope {
  readonly name: string;
  /** `*`, `user:ann`, `group:sre` or `token:deploy`. */
  readonly who: readonly string[];
  readonly can: ReadonlySet<RolePermission>;
}

/** The caller's identity, as given by the login method. */
export interface Claims {
  /** Null for a service token. */
  readonly user: string | null;
  readonly groups: readonly string[];
  /** The name of a service token. */
  readonly token: string | null;
}

const subjectsCache = new WeakMap<Claims, ReadonlySet<string>>();

/**
 * Returns the keys by which `who` entries match these claims. Names must be exactly equal, because a look-alike is
 * another user. Only a directory's groups compare as in the directory.
 */
export function roleSubjectsOf(claims: Claims): ReadonlySet<string> {
  const cached = subjectsCache.get(claims);
  if (cached !== undefined) return cached;
  const names = new Set(['*', ...claims.groups.map((group) => `group:${group}`)]);
  for (const group of claims.groups) {
    const key = dnKey(group);
    if (key === null) continue;
    names.add(`dn:${key}`);
    // An LDAP login lists each group by its DN and by its short name.
    const short = shortNameOf(group)!;
    if (names.has(`group:${short}`)) names.add(`short:${foldedName(short)}`);
  }
  if (claims.user !== null) names.add(`user:${claims.user}`);
  if (claims.token !== null) names.add(`token:${claims.token}`);
  subjectsCache.set(claims, names);
  return names;
}

function directoryKeyOf(who: string): string {
  if (!who.startsWith('group:')) return who;
  const group = who.slice('group:'.length);
  const key = dnKey(group);
  return key === null ? `short:${foldedName(group)}` : `dn:${key}`;
}

const directoryKeys = new WeakMap<Role, readonly string[]>();

/** Returns the entries of `who` that match, as the role spells them. */
export function matchingSubjects(role: Role, names: ReadonlySet<string>): readonly string[] {
  const keys = directoryKeys.get(role) ?? role.who.map(directoryKeyOf);
  directoryKeys.set(role, keys);
  return role.who.filter((who, index) => names.has(who) || names.has(keys[index]!));
}

export function isAssignedTo(role: Role, names: ReadonlySet<string>): boolean {
  return matchingSubjects(role, names).length > 0;
}

export function appliesToCluster({ clusters }: RuleScope, cluster: string): boolean {
  return clusters === null || clusters.includes(cluster);
}

/** Whether a rule such as `masked` or `approval` applies to this znode. */
export function appliesToZnode(scope: RuleScope, cluster: string, path: string): boolean {
  return (
    appliesToCluster(scope, cluster) &&
    (scope.paths?.some((pattern) => patternMatchesPath(pattern, path)) ?? true)
  );
}

/** Whether a rule applies to this znode or could apply to a descendant. */
export function touchesSubtree(scope: RuleScope, cluster: string, path: string): boolean {
  return (
    appliesToCluster(scope, cluster) &&
    (scope.paths?.some((pattern) => patternMatchesPath(pattern, path) || mayMatchDescendant(pattern, path)) ??
      true)
  );
}

/** A caller's permissions in one cluster. */
export interface ClusterPermissions {
  /** Granted somewhere in the cluster. */
  has(right: RolePermission): boolean;
  /** Granted in the whole cluster. */
  hasAll(right: RolePermission): boolean;
  /** Granted on this znode. */
  at(right: RolePermission, path: string): boolean;
  /** Granted on this znode and all of its present and future descendants. */
  below(right: RolePermission, path: string): boolean;
  /** Granted on some possible descendant, so the caller must be able to navigate through this znode. */
  leads(right: RolePermission, path: string): boolean;
  /** The children on or below which the permission is granted, or null for any name. */
  children(right: RolePermission, path: string): ChildFilter | null;
}

const noChildren = new ChildFilter([]);

/** Merges roles and indexes them by permission. Users with the same roles can share the result. */
export function permissionsOfRoles(roles: readonly Role[]): ClusterPermissions {
  // Null means the whole cluster.
  const granted = new Map<RolePermission, readonly PathPattern[] | null>();
  for (const { can, paths } of roles)
    for (const right of effectivePermissions(can)) {
      const before = granted.get(right);
      granted.set(right, before === null || paths === null ? null : [...(before ?? []), ...paths]);
    }
  const some = (right: RolePermission, fits: (pattern: PathPattern) => boolean): boolean => {
    const patterns = granted.get(right);
    return patterns === null || patterns?.some(fits) === true;
  };
  return {
    has: (right) => granted.has(right),
    hasAll: (right) => some(right, (pattern) => patternCoversSubtree(pattern, '/')),
    at: (right, path) => some(right, (pattern) => patternMatchesPath(pattern, path)),
    below: (right, path) => some(right, (pattern) => patternCoversSubtree(pattern, path)),
    leads: (right, path) => some(right, (pattern) => mayMatchDescendant(pattern, path)),
    children(right, path) {
      const patterns = granted.get(right) ?? null;
      if (patterns === null) return granted.has(right) ? null : noChildren;
      return ChildFilter.of(patterns.map((pattern) => childPattern(pattern, path)));
    },
  };
}

function intersect(left: ChildFilter | null, right: ChildFilter | null): ChildFilter | null {
  if (left === null || right === null) return left ?? right;
  return left.intersect(right);
}

/** A token may do no more than its owner, and no more than its own limits allow. */
export function intersectPermissions(
  left: ClusterPermissions,
  right: ClusterPermissions,
): ClusterPermissions {
  return {
    has: (can) => left.has(can) && right.has(can),
    hasAll: (can) => left.hasAll(can) && right.hasAll(can),
    at: (can, path) => left.at(can, path) && right.at(can, path),
    below: (can, path) => left.below(can, path) && right.below(can, path),
    leads: (can, path) => left.leads(can, path) && right.leads(can, path),
    children: (can, path) => intersect(left.children(can, path), right.children(can, path)),
  };
}

/** Returns the permissions with `read` wherever they have `metrics`. */
export function readingThroughMetrics(own: ClusterPermissions): ClusterPermissions {
  const needed = (can: RolePermission): RolePermission => (can === 'read' ? 'metrics' : can);
  return {
    has: (can) => own.has(needed(can)),
    hasAll: (can) => own.hasAll(needed(can)),
    at: (can, path) => own.at(needed(can), path),
    below: (can, path) => own.below(needed(can), path),
    leads: (can, path) => own.leads(needed(can), path),
    children: (can, path) => own.children(needed(can), path),
  };
}

const yes = (): boolean => true;
const no = (): boolean => false;
/** Applies if the console requires no login. */
export const fullAccess: ClusterPermissions = {
  has: yes,
  hasAll: yes,
  at: yes,
  below: yes,
  leads: yes,
  children: () => null,
};
export const noAccess: ClusterPermissions = {
  has: no,
  hasAll: no,
  at: no,
  below: no,
  leads: no,
  children: () => noChildren,
};
