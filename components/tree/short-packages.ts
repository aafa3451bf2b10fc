import { packageShortener, type PackageShortener } from './sibling-packages';
import { parentPath } from '@/lib/protocol/path';
import { matchIn } from './tree-filter';
import type { Folder, NodeRow, TreeRow } from './tree-model';

/**
 * Returns a function that abbreviates the Java package in a row's name, in the same way for all siblings. It considers the
 * whole folder and not only the visible rows, so that names do not change while scrolling.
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
    // The folder is not fully loaded, so the only known siblings are those with a row, such as the matches of a search.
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
