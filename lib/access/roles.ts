import { childName, hasPath, hasSubtree, leadsBelow, type PathPattern } from './path-pattern';
import type { Right } from './rights';

/** Roles only grant permissions. Anything that no role grants is denied. */

/** The clusters and paths that a rule applies to. Null means all. */
export interface Place {
  readonly clusters: readonly string[] | null;
  readonly paths: readonly PathPattern[] | null;
}

export interface Role extends Place {
  readonly name: string;
  /** `*`, `user:ann`, `group:sre` or `token:deploy`. */
  readonly who: readonly string[];
  readonly can: ReadonlySet<Right>;
}

/** The caller's identity, as given by the login method. */
export interface Claims {
  /** Null for a service token. */
  readonly user: string | null;
  readonly groups: readonly string[];
  /** The name of a service token. */
  readonly token: string | null;
}

/** Returns the `who` entries that match these claims. Names must be exactly equal: a look-alike is another user. */
export function namesFor(claims: Claims): ReadonlySet<string> {
  const names = new Set(['*', ...claims.groups.map((group) => `group:${group}`)]);
  if (claims.user !== null) names.add(`user:${claims.user}`);
  if (claims.token !== null) names.add(`token:${claims.token}`);
  return names;
}

export function isAmong(role: Role, names: ReadonlySet<string>): boolean {
  return role.who.some((who) => names.has(who));
}

export function concerns({ clusters }: Place, cluster: string): boolean {
  return clusters === null || clusters.includes(cluster);
}

/** Whether a rule such as `masked` or `approval` applies to this znode. */
export function hasZnode(place: Place, cluster: string, path: string): boolean {
  return concerns(place, cluster) && (place.paths?.some((pattern) => hasPath(pattern, path)) ?? true);
}

/** Whether a rule applies to this znode or could apply to a descendant. */
export function touchesSubtree(place: Place, cluster: string, path: string): boolean {
  return (
    concerns(place, cluster) &&
    (place.paths?.some((pattern) => hasPath(pattern, path) || leadsBelow(pattern, path)) ?? true)
  );
}

/** A caller's permissions in one cluster. */
export interface Reach {
  /** Granted somewhere in the cluster. */
  has(right: Right): boolean;
  /** Granted in the whole cluster. */
  hasAll(right: Right): boolean;
  /** Granted on this znode. */
  at(right: Right, path: string): boolean;
  /** Granted on this znode and all of its present and future descendants. */
  below(right: Right, path: string): boolean;
  /** Granted on some possible descendant, so the caller must be able to navigate through this znode. */
  leads(right: Right, path: string): boolean;
  /** The names of the children on or below which the permission is granted, or null for any name. */
  children(right: Right, path: string): ReadonlySet<string> | null;
}

function childNames(patterns: readonly PathPattern[], path: string): ReadonlySet<string> | null {
  const names = new Set<string>();
  for (const pattern of patterns) {
    const name = childName(pattern, path);
    if (name === null) return null;
    if (name !== undefined) names.add(name);
  }
  return names;
}

/** Merges roles and indexes them by permission. Users with the same roles can share the result. */
export function reachOf(roles: readonly Role[]): Reach {
  // Null means the whole cluster.
  const granted = new Map<Right, readonly PathPattern[] | null>();
  for (const { can, paths } of roles)
    for (const right of can) {
      const before = granted.get(right);
      granted.set(right, before === null || paths === null ? null : [...(before ?? []), ...paths]);
    }
  const some = (right: Right, fits: (pattern: PathPattern) => boolean): boolean => {
    const patterns = granted.get(right);
    return patterns === null || patterns?.some(fits) === true;
  };
  return {
    has: (right) => granted.has(right),
    hasAll: (right) => some(right, (pattern) => hasSubtree(pattern, '/')),
    at: (right, path) => some(right, (pattern) => hasPath(pattern, path)),
    below: (right, path) => some(right, (pattern) => hasSubtree(pattern, path)),
    leads: (right, path) => some(right, (pattern) => leadsBelow(pattern, path)),
    children(right, path) {
      const patterns = granted.get(right) ?? null;
      if (patterns === null) return granted.has(right) ? null : new Set();
      return childNames(patterns, path);
    },
  };
}

function inBoth(
  left: ReadonlySet<string> | null,
  right: ReadonlySet<string> | null,
): ReadonlySet<string> | null {
  if (left === null || right === null) return left ?? right;
  return new Set([...left].filter((name) => right.has(name)));
}

/** A token may do no more than its owner, and no more than its own limits allow. */
export function bothOf(left: Reach, right: Reach): Reach {
  return {
    has: (can) => left.has(can) && right.has(can),
    hasAll: (can) => left.hasAll(can) && right.hasAll(can),
    at: (can, path) => left.at(can, path) && right.at(can, path),
    below: (can, path) => left.below(can, path) && right.below(can, path),
    leads: (can, path) => left.leads(can, path) && right.leads(can, path),
    children: (can, path) => inBoth(left.children(can, path), right.children(can, path)),
  };
}

const yes = (): boolean => true;
const no = (): boolean => false;
/** Applies if the console requires no login. */
export const everything: Reach = {
  has: yes,
  hasAll: yes,
  at: yes,
  below: yes,
  leads: yes,
  children: () => null,
};
export const nothing: Reach = {
  has: no,
  hasAll: no,
  at: no,
  below: no,
  leads: no,
  children: () => new Set(),
};
