import type { CopyEndpoints } from '@/lib/api/changes';
import { ancestorPaths, nodeName, parentPath, pathSuffix } from '@/lib/protocol/path';
import type { RootPair } from '../items/pairs';

/**
 * Returns the roots of a move from the paths that it created and deleted. Its summary has only the common ancestor of
 * several sources, and the earliest releases stored none. A root that is ambiguous is left out. Pure.
 */
export function inferRoots(
  copy: CopyEndpoints | null,
  created: ReadonlySet<string>,
  deleted: ReadonlySet<string>,
): RootPair[] {
  if (copy?.into === false) return [{ from: copy.from.path, to: copy.to }];
  const targets = [...created].filter((path) =>
    copy === null ? !created.has(parentPath(path)) : parentPath(path) === copy.to,
  );
  const byName = new Map(targets.map((path) => [nodeName(path), path]));
  const isRename = copy === null && targets.length === 1;
  const newParents =
    copy === null ? [] : [...ancestorPaths(copy.to), copy.to].filter((at) => created.has(at));
  const isComplete = deleted.size === created.size - newParents.length;
  const roots = new Map<string, RootPair>();
  for (const path of deleted) {
    if (deleted.has(parentPath(path))) continue;
    // An incomplete move may have left the root itself in place.
    const matches = (isComplete ? [path] : [path, ...ancestorPaths(path).slice(1)]).flatMap((from) => {
      const to = isRename ? targets[0] : byName.get(nodeName(from));
      return to !== undefined && created.has(to + pathSuffix(from, path)) ? { from, to } : [];
    });
    if (matches.length === 1) roots.set(matches[0]!.to, matches[0]!);
  }
  return [...roots.values()];
}
