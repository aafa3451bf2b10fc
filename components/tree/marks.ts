import { isDescendant, isWithin, nodeName, parentPath } from '@/lib/protocol/path';
import type { Folder, TreeRow } from './tree-model';

/** The paths that are selected in the tree for a bulk action. */

export type Marks = ReadonlySet<string>;

/** Equals `jobRootsMax`. It is not imported, because the API module would add its parser to the bundle. */
export const marksMax = 500;

export const noMarks: Marks = new Set();

/** Keeps the first `marksMax` paths. The root is excluded from bulk actions. */
export function marksOf(paths: Iterable<string>): Marks {
  return new Set([...paths].filter((path) => path !== '/').slice(0, marksMax));
}

export function toggled(marks: Marks, path: string): Marks {
  if (!marks.has(path)) return marksOf([...marks, path]);
  return new Set([...marks].filter((other) => other !== path));
}

/** Returns the selected paths. Without marks, that is the one that has the focus or is shown. */
export const selectionOf = (marks: Marks, current: string): string[] =>
  marks.size > 0 ? [...marks] : [current];

/**
 * Returns the selection that a first Ctrl+click extends: the shown znode, if it has a row. An ancestor of the clicked row is
 * left out. The user only opened it to get there, and deleting the selection would delete its whole subtree.
 */
export function startingMarks(rows: readonly TreeRow[], shown: string, clicked: string): Marks {
  const hasRow = rows.some((row) => row.kind === 'node' && row.path === shown && row.isDeleted !== true);
  return hasRow && !isWithin(clicked, shown) ? marksOf([shown]) : noMarks;
}

export function withoutDescendants(marks: Marks, folder: string): Marks {
  return new Set([...marks].filter((path) => !isDescendant(path, folder)));
}

/** Returns the sibling after the last of these rows, else the one before it, else their parent. */
export function successorOf(rows: readonly TreeRow[], paths: readonly string[]): string {
  const live = rows.filter((row) => row.kind === 'node' && row.isDeleted !== true);
  const roots = paths.filter((path) => !paths.some((other) => isDescendant(path, other)));
  const last = live.findLast((row) => roots.includes(row.path))?.path ?? roots[0]!;
  const all = siblings(live, last);
  const at = all.indexOf(last);
  const stays = (path: string): boolean => !paths.includes(path);
  return all.slice(at + 1).find(stays) ?? all.slice(0, at).findLast(stays) ?? parentPath(last);
}

/** Nothing can be put into itself, and a move to the present parent would change nothing. */
export function canDrop(paths: readonly string[], at: string, isMove: boolean): boolean {
  return paths.every((path) => !isWithin(at, path) && !(isMove && parentPath(path) === at));
}

export function pathsBetweenRows(rows: readonly TreeRow[], from: number, to: number): string[] {
  const part = rows.slice(Math.min(from, to), Math.max(from, to) + 1);
  const paths = part.flatMap((row) => (row.kind === 'node' && row.isDeleted !== true ? [row.path] : []));
  return from <= to ? paths : paths.reverse();
}

export function siblings(rows: readonly TreeRow[], path: string): string[] {
  const parent = parentPath(path);
  return rows.flatMap((row) =>
    row.kind === 'node' && row.path !== '/' && parentPath(row.path) === parent ? [row.path] : [],
  );
}

/** Removes paths that are missing from their parent's fully loaded list. Returns the same set if none is missing. */
export function withoutDeletedMarks(marks: Marks, folders: ReadonlyMap<string, Folder>): Marks {
  const gone = new Set<string>();
  const names = new Map<Folder, ReadonlySet<string>>();
  for (const path of marks) {
    const parent = parentPath(path);
    const folder = folders.get(parent);
    if (folder === undefined || folder.fault !== null || folder.names.length !== folder.total) continue;
    let known = names.get(folder);
    if (known === undefined) names.set(folder, (known = new Set(folder.names)));
    if (!known.has(nodeName(path))) gone.add(path);
  }
  return gone.size === 0 ? marks : new Set([...marks].filter((path) => !gone.has(path)));
}
