import { shortcutOf, type KeyPress } from '@/components/ui/shortcuts';
import { classNameAt } from '@/lib/base/dotted-names';
import type { NodeRow, TreeRow } from './tree-model';

/** Maps the keys of the WAI-ARIA treeview pattern to commands, which the view performs. */

type PathCommand = 'expandSubtree' | 'collapse' | 'select' | 'mark' | 'markSiblings';

export type TreeCommand =
  | { readonly kind: 'move'; readonly index: number }
  | { readonly kind: 'expand'; readonly paths: readonly string[] }
  | { readonly kind: PathCommand; readonly path: string }
  /** Marks the range from the anchor to this row, and moves to this row. */
  | { readonly kind: 'markTo'; readonly index: number }
  | { readonly kind: 'unmark' };

export interface KeyContext {
  readonly rows: readonly TreeRow[];
  readonly index: number;
  /** Rows per screen, at least 1. */
  readonly pageRows: number;
  /** Whether the znode is known to have no children. A leaf cannot be expanded or collapsed. */
  readonly isLeaf: (row: NodeRow) => boolean;
  readonly marked: boolean;
}

/** Returns null if the tree does not handle the key. */
export function commandFor(press: KeyPress, context: KeyContext): TreeCommand | null {
  const { rows, index, pageRows } = context;
  const row = rows[index];
  if (row === undefined) return null;
  const clamp = (to: number): number => Math.max(0, Math.min(rows.length - 1, to));
  const move = (to: number): TreeCommand => ({ kind: 'move', index: clamp(to) });
  const ofNode = (kind: PathCommand): TreeCommand | null =>
    row.kind === 'node' ? { kind, path: row.path } : null;
  switch (shortcutOf(press, 'tree')) {
    case 'treeNext':
      return move(index + 1);
    case 'treePrevious':
      return move(index - 1);
    case 'treePageDown':
      return move(index + pageRows);
    case 'treePageUp':
      return move(index - pageRows);
    case 'treeFirst':
      return move(0);
    case 'treeLast':
      return move(rows.length - 1);
    case 'treeOpen':
      return openOrEnter(context, row);
    case 'treeClose':
      return closeOrLeave(context, row);
    case 'treeShow':
      return ofNode('select');
    case 'treeSubtree':
      return row.kind === 'node' && context.isLeaf(row) ? null : ofNode('expandSubtree');
    case 'treeMark':
      return ofNode('mark');
    case 'treeMarkNext':
      return { kind: 'markTo', index: clamp(index + 1) };
    case 'treeMarkPrevious':
      return { kind: 'markTo', index: clamp(index - 1) };
    case 'treeMarkAll':
      return ofNode('markSiblings');
    case 'treeUnmark':
      return context.marked ? { kind: 'unmark' } : null;
    // The pane handles the key of its field. The menu opens on the browser's `contextmenu` event. Type-ahead gets the keys that have no command.
    case 'treeFind':
    case 'treeMenu':
    case 'treeType':
    case null:
      return null;
  }
}

function openOrEnter(context: KeyContext, row: TreeRow): TreeCommand | null {
  if (row.kind === 'note') return null;
  if (!row.expanded) return context.isLeaf(row) ? null : { kind: 'expand', paths: [row.path] };
  const next = context.rows[context.index + 1];
  return next !== undefined && next.level > row.level ? { kind: 'move', index: context.index + 1 } : null;
}

function closeOrLeave(context: KeyContext, row: TreeRow): TreeCommand | null {
  if (row.kind === 'node' && row.expanded) return { kind: 'collapse', path: row.path };
  const parent = parentIndex(context.rows, context.index);
  return parent === null ? null : { kind: 'move', index: parent };
}

/** Returns the index of the parent row, or null for the first level. */
export function parentIndex(rows: readonly TreeRow[], index: number): number | null {
  const level = rows[index]?.level ?? 1;
  for (let above = index - 1; above >= 0; above -= 1) if ((rows[above]?.level ?? 1) < level) return above;
  return null;
}

/**
 * Returns the next znode row whose name or class name starts with the typed text, searching from the focused row and wrapping around.
 * Repeating one letter steps through the rows that start with it.
 */
export function typeAhead(rows: readonly TreeRow[], index: number, typed: string): number | null {
  const first = typed[0] ?? '';
  const stepping = typed.length > 1 && [...typed].every((letter) => letter === first);
  const wanted = (stepping ? first : typed).toLowerCase();
  const start = typed.length === 1 || stepping ? 1 : 0;
  for (let step = start; step < rows.length + start; step += 1) {
    const at = (index + step) % rows.length;
    const row = rows[at];
    if (row?.kind !== 'node') continue;
    const starts = [row.name, row.name.slice(classNameAt(row.name))];
    if (starts.some((text) => text.toLowerCase().startsWith(wanted))) return at;
  }
  return null;
}
