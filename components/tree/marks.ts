import { nodeName, parentPath } from '@/lib/protocol/path';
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
