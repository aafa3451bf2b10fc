import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { Reach } from './roles';

/**
 * The part of a cluster's tree that a user can see. Of an ancestor that only leads to readable znodes, just the name is
 * shown. All other unreadable znodes appear not to exist, in lists, counts, events and errors.
 */
export interface Sight {
  /** The whole tree is visible, so services can skip filtering. */
  readonly isWhole: boolean;
  /** Whether the znode's value, ACL and Stat are visible. A Stat also counts children, so see `seesBelow`. */
  sees(path: string): boolean;
  /** Whether the znode and all of its present and future descendants are visible. */
  seesBelow(path: string): boolean;
  /** Whether the roles could make a descendant visible. */
  leads(path: string): boolean;
  /** Whether the znode's name is visible. */
  shows(path: string): boolean;
  /** The names of the children that are shown if they exist, or null for any name, as with a `*` in a role. */
  children(path: string): ReadonlySet<string> | null;
  /** Filters a list of children. Returns the same array if any name is visible. */
  among(path: string, names: readonly string[]): readonly string[];
}

const yes = (): boolean => true;
export const wholeSight: Sight = {
  isWhole: true,
  sees: yes,
  seesBelow: yes,
  leads: yes,
  shows: yes,
  children: () => null,
  among: (_, names) => names,
};

export function sightOf(reach: Reach): Sight {
  if (reach.hasAll('read')) return wholeSight;
  const children = (path: string) => reach.children('read', path);
  return {
    isWhole: false,
    sees: (path) => reach.at('read', path),
    seesBelow: (path) => reach.below('read', path),
    leads: (path) => reach.leads('read', path),
    shows(path) {
      if (path === '/') return reach.has('read');
      const shown = children(parentPath(path));
      return shown === null || shown.has(nodeName(path));
    },
    children,
    among(path, names) {
      const shown = children(path);
      return shown === null ? names : names.filter((name) => shown.has(name));
    },
  };
}

/** Returns the topmost visible znodes of a partly visible subtree, as far as the roles name them. They may not exist. */
export function rootsBelow(sight: Sight, path: string): string[] {
  if (sight.sees(path)) return [path];
  const names = sight.children(path);
  return names === null ? [path] : [...names].flatMap((name) => rootsBelow(sight, joinPath(path, name)));
}

/**
 * Returns the start page of a user who sees part of the tree: descends from the root while only one child is visible.
 * Returns null if the root is readable, or if no single child is visible.
 */
export function homeOf(sight: Sight): string | null {
  let path = '/';
  while (!sight.sees(path)) {
    const [name, ...others] = sight.children(path) ?? [];
    if (name === undefined || others.length > 0) break;
    path = joinPath(path, name);
  }
  return path === '/' ? null : path;
}
