import { dependsOnSiblings, neighboursOf } from '@/components/ui/neighbours';
import { ancestorPaths, isWithin, joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { LingeringList } from '@/lib/queries/deleted-children';

/**
 * Computes the tree's rows from the expanded paths and the loaded children. Pure, so that partly loaded lists
 * are tested without a browser.
 *
 * If a folder's list is partial (`names.length < matching`), a note row after its rows shows how much is missing.
 */

export interface FolderError {
  readonly code: string;
  readonly message: string;
}

/** The children of one znode. `names` are those loaded so far, in the server's order. */
export interface Folder {
  readonly names: readonly string[];
  /** The number of children. Null before the first page. */
  readonly total: number | null;
  /** The number of names in the complete list. It is less than `total` if the server has filtered them. */
  readonly matching: number | null;
  readonly loading: boolean;
  readonly fault: FolderError | null;
}

export interface NodeRow {
  readonly kind: 'node';
  readonly path: string;
  readonly name: string;
  /** 1 for the root, as aria-level counts. */
  readonly level: number;
  /** 1-based. */
  readonly posInSet: number;
  readonly setSize: number;
  readonly expanded: boolean;
  /** The znode was just deleted, and its row is about to go. */
  readonly isDeleted?: boolean;
}

export type NoteKind = 'loading' | 'loadingMore' | 'empty' | 'fault';

/** A row that shows the status of its parent's list instead of a znode. */
export interface NoteRow {
  readonly kind: 'note';
  readonly note: NoteKind;
  /** The parent's path. */
  readonly path: string;
  readonly level: number;
  readonly shown: number;
  readonly total: number | null;
  readonly fault: FolderError | null;
}

export type TreeRow = NodeRow | NoteRow;

export interface TreeInput {
  readonly root: string;
  readonly expanded: ReadonlySet<string>;
  readonly folders: ReadonlyMap<string, Folder>;
  /** Replaces the names of a folder whose children were just deleted. */
  readonly lingering?: ReadonlyMap<string, LingeringList>;
}

export function visibleRows(input: TreeInput): TreeRow[] {
  const rows: TreeRow[] = [];
  const expanded = input.expanded.has(input.root);
  const name = input.root === '/' ? '/' : nodeName(input.root);
  rows.push({ kind: 'node', path: input.root, name, level: 1, posInSet: 1, setSize: 1, expanded });
  if (expanded) appendChildren(rows, input, input.root, 2);
  return rows;
}

/** Appends the rows below an expanded znode. */
export function appendChildren(rows: TreeRow[], input: TreeInput, parent: string, level: number): void {
  const folder = input.folders.get(parent);
  const note = (kind: NoteKind, shown: number): void => {
    rows.push({
      kind: 'note',
      note: kind,
      path: parent,
      level,
      shown,
      total: folder?.matching ?? folder?.total ?? null,
      fault: folder?.fault ?? null,
    });
  };
  if (folder === undefined || (folder.total === null && folder.fault === null)) return note('loading', 0);
  if (folder.fault !== null && folder.names.length === 0) return note('fault', 0);
  const lingering = input.lingering?.get(parent);
  const { names } = lingering ?? folder;
  const isPartial = folder.names.length < (folder.matching ?? 0);
  const setSize = isPartial ? (folder.matching ?? 0) : names.length;
  names.forEach((name, index) => {
    const path = joinPath(parent, name);
    const isDeleted = lingering?.deleted.has(name) === true;
    const expanded = !isDeleted && input.expanded.has(path);
    const posInSet = index + 1;
    rows.push({
      kind: 'node',
      path,
      name,
      level,
      posInSet,
      setSize,
      expanded,
      ...(isDeleted && { isDeleted }),
    });
    if (expanded) appendChildren(rows, input, path, level + 1);
  });
  if (names.length === 0) note(folder.total !== 0 && folder.loading ? 'loading' : 'empty', 0);
  else if (folder.fault !== null) note('fault', names.length);
  else if (isPartial) note('loadingMore', folder.names.length);
}

/** Counts the rows of znodes, for the status line below the tree. */
export const countRows = (rows: readonly TreeRow[]): number =>
  rows.reduce((count, row) => (row.kind === 'node' && row.isDeleted !== true ? count + 1 : count), 0);

/** Returns the expanded paths whose ancestors are all expanded too. */
export function reachable(input: Pick<TreeInput, 'root' | 'expanded'>): string[] {
  return [...input.expanded].filter((path) => {
    for (const above of ancestorPaths(path)) if (!input.expanded.has(above)) return false;
    // The paths come from the URL, which may contain any text.
    return path.startsWith('/') && isWithin(path, input.root);
  });
}

export function withExpanded(expanded: ReadonlySet<string>, paths: readonly string[]): ReadonlySet<string> {
  if (paths.every((path) => expanded.has(path))) return expanded;
  return new Set([...expanded, ...paths]);
}

/** Collapsing also collapses all descendants, so that expanding again does not load many lists. */
export function withoutSubtree(expanded: ReadonlySet<string>, path: string): ReadonlySet<string> {
  return new Set([...expanded].filter((other) => !isWithin(other, path)));
}

/** Returns the row of the path or of its nearest listed ancestor. Used when the focused row disappears. */
export function nearestRow(rows: readonly TreeRow[], path: string): number {
  const wanted = new Set([path, ...ancestorPaths(path)]);
  let best = 0;
  let length = -1;
  rows.forEach((row, index) => {
    if (row.kind === 'node' && wanted.has(row.path) && row.path.length > length) {
      best = index;
      length = row.path.length;
    }
  });
  return best;
}

/**
 * This many rows on each side are searched for siblings too, because a row that was just deleted, or that a search found,
 * can be missing from its folder's list.
 */
const aroundRows = 30;
const searchedMax = 5_000;

/**
 * Returns the nearby siblings, joined by `/`, from which the row's shortened name must still differ.
 * Empty for a short, plain name.
 */
export function namesAround(rows: readonly TreeRow[], index: number, folders: TreeInput['folders']): string {
  const row = rows[index];
  if (row?.kind !== 'node' || !dependsOnSiblings(row.name)) return '';
  const parent = row.path.slice(0, -row.name.length);
  const near = rows
    .slice(Math.max(0, index - aroundRows), index + aroundRows + 1)
    .flatMap((other) => (other.kind === 'node' && other.path === parent + other.name ? [other.name] : []));
  const names = folders.get(parentPath(row.path))?.names ?? [];
  // A filter changes the positions, and searching a very long list for each row would be slow.
  const isInPlace = names[row.posInSet - 1] === row.name;
  const at = isInPlace ? row.posInSet - 1 : names.length > searchedMax ? -1 : names.indexOf(row.name);
  return [...new Set([...neighboursOf(names, at), ...near])].join('/');
}
