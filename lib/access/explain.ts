import { patternMatchesPath, patternCoversSubtree } from './path-pattern';
import { effectivePermissions, type RolePermission } from './permissions';
import { appliesToCluster, matchingSubjects, roleSubjectsOf, type Claims, type Role } from './roles';

export interface PermissionQuery {
  readonly cluster: string;
  readonly right: RolePermission;
  /** Null for the whole cluster. */
  readonly path: string | null;
  readonly isDeep: boolean;
}

/** The first part of a role that does not match, in the order a person would check. `grants` means that all match. */
export type RoleMatch = 'grants' | 'who' | 'cluster' | 'right' | 'path';

/** Returns the matching entries of `who`, which show the group that gave the user the role. */
export function matchedBy(role: Role, claims: Claims): readonly string[] {
  return matchingSubjects(role, roleSubjectsOf(claims));
}

function coversPath({ paths }: Role, { path, isDeep }: PermissionQuery): boolean {
  if (paths === null) return true;
  if (path === null) return paths.some((pattern) => patternCoversSubtree(pattern, '/'));
  return paths.some((pattern) => (isDeep ? patternCoversSubtree : patternMatchesPath)(pattern, path));
}

export function matchRole(role: Role, claims: Claims, query: PermissionQuery): RoleMatch {
  if (matchedBy(role, claims).length === 0) return 'who';
  if (!appliesToCluster(role, query.cluster)) return 'cluster';
  if (!effectivePermissions(role.can).has(query.right)) return 'right';
  return coversPath(role, query) ? 'grants' : 'path';
}
