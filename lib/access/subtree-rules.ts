import { joinPath, pathNames } from '@/lib/protocol/path';
import { pathPrefixSource } from './path-pattern';
import type { ClusterPermissions } from './roles';

/** The paths of settings for a subtree, such as an encoding. Pure. */

/** Whether a path pattern, in which `*` matches one name, matches a readable znode or an ancestor of one. */
export function matchesReadablePath(access: ClusterPermissions, path: string): boolean {
  const step = (at: string, [name, ...rest]: readonly string[]): boolean => {
    if (name === undefined) return access.at('read', at) || access.leads('read', at);
    const shown = access.children('read', at);
    if (shown !== null && name === '*') {
      // No role can name a child that ends with `*`, so it represents any child with the prefix.
      const children = [...shown.literalNames, ...shown.prefixes.map((prefix) => `${prefix}*`)];
      return children.some((child) => step(joinPath(at, child), rest));
    }
    return (shown === null || shown.has(name)) && step(joinPath(at, name), rest);
  };
  return step('/', pathNames(path));
}

/** A regular expression for the absolute paths that such a pattern covers. */
export const subtreeRuleSource = (chroot: string, path: string): string =>
  pathPrefixSource(
    chroot,
    pathNames(path).map((name) => (name === '*' ? null : name)),
  );
