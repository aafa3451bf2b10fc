import { packageShortener, type PackageShortener } from '@/lib/base/sibling-packages';
import { parentPath } from '@/lib/protocol/path';
import { matchIn } from './tree-filter';
import type { Folder, NodeRow, TreeRow } from './tree-model';

/**
 * Returns a function that gives a row's name with the package that its siblings show too. It depends on the whole folder
 * and not on the rows in view, so scrolling changes no name.
 */
export function shortNamesOf(
  rows: readonly TreeRow[],
  folders: ReadonlyMap<string, Folder>,
  filter: string,
  columnsAt: (level: number) => number,
): (row: NodeRow) => string | undefined {
  const shorteners = new Map<string, PackageShortener>();
  const siblingsOf = (parent: string): readonly string[] => {
    const { names = [], total = null } = folders.get(parent) ?? {};
    if (names.length === total) return names;
    // A search has found these in a folder that is not loaded.
    return rows.flatMap((row) =>
      row.kind === 'node' && row.level > 1 && parentPath(row.path) === parent ? [row.name] : [],
    );
  };
  return ({ path, name, level }) => {
    if (!/\.[A-Z]/.test(name)) return undefined;
    const parent = parentPath(path);
    if (!shorteners.has(parent))
      shorteners.set(parent, packageShortener(siblingsOf(parent), columnsAt(level)));
    return shorteners.get(parent)!(name, matchIn(path, filter));
  };
}
