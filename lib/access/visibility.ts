import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { ChildFilter } from './child-filter';
import type { ClusterPermissions } from './roles';

/**
 * The part of a cluster's tree that a user can see. Of an ancestor that only leads to readable znodes, just the name is
 * shown. All other unreadable znodes appear not to exist, in lists, counts, events and errors.
 */
export interface Visibility {
  /** The whole tree is visible, so services can skip filtering. */
  readonly isWhole: boolean;
  /** Whether the znode's value, ACL and Stat are visible. A Stat also counts children, so see `seesBelow`. */
  sees(path: string): boolean;
  /** Whether the znode and all of its present and future descendants are visible. */
  seesBelow(path: string): boolean;
  /** Whether the roles could make a descendant visible. */
  leads(path: string): boolean;
  /** Whether the znode's name is visible. */
  showsName(path: string): boolean;
  /** The children that are shown if they exist, or null for any name, as with a `*` in a role. */
  children(path: string): ChildFilter | null;
  /** Filters a list of children. Returns the same array if any name is visible. */
  visibleChildren(path: string, names: readonly string[]): readonly string[];
}

const yes = (): boolean => true;
export const fullVisibility: Visibility = {
  isWhole: true,
  sees: yes,
  seesBelow: yes,
  leads: yes,
  showsName: yes,
  children: () => null,
  visibleChildren: (_, names) => names,
};

export function visibilityOf(permissions: ClusterPermissions): Visibility {
  if (permissions.hasAll('read')) return fullVisibility;
  const children = (path: string) => permissions.children('read', path);
  return {
    isWhole: false,
    sees: (path) => permissions.at('read', path),
    seesBelow: (path) => permissions.below('read', path),
    leads: (path) => permissions.leads('read', path),
    showsName(path) {
      if (path === '/') return permissions.has('read');
      const shown = children(parentPath(path));
      return shown === null || shown.has(nodeName(path));
    },
    children,
    visibleChildren(path, names) {
      const shown = children(path);
      return shown === null ? names : names.filter((name) => shown.has(name));
    },
  };
}

/** Returns the visible children if the roles name them all. Otherwise returns null: list them, and filter the list. */
export function exactChildren(visibility: Visibility, path: string): readonly string[] | null {
  return visibility.children(path)?.exactNames ?? null;
}

/** Returns the topmost visible znodes of a partly visible subtree, as far as the roles name them. They may not exist. */
export function visibleRoots(visibility: Visibility, path: string): string[] {
  if (visibility.sees(path)) return [path];
  const names = exactChildren(visibility, path);
  return names === null ? [path] : names.flatMap((name) => visibleRoots(visibility, joinPath(path, name)));
}

/**
 * Returns the start page of a user who sees part of the tree: descends from the root while only one child is visible.
 * Returns null if the root is readable, or if no single child is visible.
 */
export function homePathOf(visibility: Visibility): string | null {
  let path = '/';
  while (!visibility.sees(path)) {
    const [name, ...others] = exactChildren(visibility, path) ?? [];
    if (name === undefined || others.length > 0) break;
    path = joinPath(path, name);
  }
  return path === '/' ? null : path;
}
