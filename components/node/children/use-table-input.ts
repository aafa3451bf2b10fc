'use client';

import { useEffect, useMemo, useRef, type KeyboardEvent, type MouseEvent, type RefObject } from 'react';
import { useTranslations } from 'use-intl';
import { shortcutOf, type ShortcutOf } from '@/components/ui/shortcuts';
import { useToast } from '@/components/ui/toast';
import { pointedIndex, useMiddleClick, useZnodeCommands } from '@/components/ui/znode-commands';
import { jobRootsMax } from '@/lib/api/limits';
import { rowPath } from './row-path';
import type { CellExit } from './value-cell';

/** The row that has the focus. It is kept by name, because rows move when other clients change them. */
export interface Cursor {
  readonly name: string;
  readonly isEditing: boolean;
}

export interface TableContext {
  readonly path: string;
  /** In the order of the rows. */
  readonly names: readonly string[];
  readonly deleted: readonly string[];
  /** The index of the cursor's row, or -1. */
  readonly index: number;
  readonly setCursor: (update: Cursor | ((before: Cursor | null) => Cursor | null)) => void;
  readonly grid: RefObject<HTMLElement | null>;
  readonly pageRows: number;
  readonly hasValues: boolean;
  readonly scrollToIndex: (index: number) => void;
  /** Returns where a row's value can be edited, or null while that is not known. */
  readonly editPlaceOf: (path: string) => 'cell' | 'editor' | null;
  readonly onOpen: (path: string, isValue: boolean) => void;
}

/** The table shares the page's selection, but acts only on the part that it lists. */
function useSelection({ path, names, deleted, index }: TableContext) {
  const t = useTranslations('tree.marks');
  const toast = useToast();
  const { marks, setMarks } = useZnodeCommands();
  const anchor = useRef<string | null>(null);
  const selected = useMemo(() => {
    const present = marks.size > 0 ? names.filter((name) => !deleted.includes(name)) : [];
    const listed = new Set(present.map((name) => rowPath(path, name)));
    return [...marks].filter((one) => listed.has(one));
  }, [marks, names, deleted, path]);
  useEffect(() => {
    if (deleted.some((name) => marks.has(rowPath(path, name)))) setMarks(new Set(selected));
  });
  const set = (paths: readonly string[]): void => {
    if (paths.length > jobRootsMax) toast({ title: t('full', { max: String(jobRootsMax) }) });
    setMarks(new Set(paths.slice(0, jobRootsMax)));
  };
  const pathsOf = (some: readonly string[]): string[] =>
    some.slice(0, jobRootsMax + 1).map((name) => rowPath(path, name));
  return {
    selected,
    selectAll: () => set(pathsOf(names)),
    clear(): void {
      anchor.current = null;
      if (marks.size > 0) set([]);
    },
    /** With `addsCursor`, a first Ctrl+click also selects the cursor's row, which the user clicked before. */
    toggle(to: number, addsCursor: boolean): void {
      const one = rowPath(path, (anchor.current = names[to]!));
      const hasCursor = addsCursor && selected.length === 0 && index >= 0 && index !== to;
      const before = hasCursor ? pathsOf([names[index]!]) : selected;
      set(before.includes(one) ? before.filter((other) => other !== one) : [...before, one]);
    },
    extend(to: number): void {
      const known = names.indexOf(anchor.current ?? '');
      const from = known >= 0 ? known : index >= 0 ? index : to;
      anchor.current = names[from]!;
      set(pathsOf(from <= to ? names.slice(from, to + 1) : names.slice(to, from + 1).reverse()));
    },
  };
}

function useMoves(context: TableContext) {
  const { path, names, index, setCursor, grid, editPlaceOf, onOpen } = context;
  const pathAt = (at: number): string => rowPath(path, names[at]!);
  const moveTo = (at: number, isEditing = false): void => {
    setCursor({ name: names[at]!, isEditing });
    context.scrollToIndex(at);
    if (!isEditing) grid.current?.focus({ preventScroll: true });
  };
  return {
    pathAt,
    moveTo,
    edit(at: number): void {
      const place = editPlaceOf(pathAt(at));
      if (place === 'editor') onOpen(pathAt(at), context.hasValues);
      else moveTo(at, place === 'cell');
    },
    onExit(exit: CellExit): void {
      if (exit === 'editor') return onOpen(pathAt(index), true);
      if (exit === 'elsewhere')
        return setCursor((now) =>
          now?.name === names[index] ? { name: names[index]!, isEditing: false } : now,
        );
      const to = index + { next: 1, previous: -1, row: 0 }[exit];
      if (to === index || names[to] === undefined) moveTo(index);
      else moveTo(to, editPlaceOf(pathAt(to)) === 'cell');
    },
  };
}

function rowAfter(key: ShortcutOf<'tree'> | null, { index, names, pageRows }: TableContext): number | null {
  const targets: Partial<Record<ShortcutOf<'tree'>, number>> = {
    treeNext: index + 1,
    treeMarkNext: index + 1,
    treePrevious: index - 1,
    treeMarkPrevious: index - 1,
    treePageDown: index + pageRows,
    treePageUp: index - pageRows,
    treeFirst: 0,
    treeLast: names.length - 1,
  };
  const to = key === null ? undefined : targets[key];
  return to === undefined ? null : Math.max(0, Math.min(to, names.length - 1));
}

const isIn = ({ target }: MouseEvent | KeyboardEvent, selector: string): boolean =>
  (target as Element).closest(selector) !== null;
/** A value's field and the sort buttons handle their own input. */
const ownInput = 'input, [role=columnheader]';

/** Returns the table's handlers. It has the tree's keys for moving and selecting, and a spreadsheet's for editing. */
export function useTableInput(context: TableContext) {
  const { index, names, deleted, onOpen } = context;
  const { runKey, setMenu } = useZnodeCommands();
  const selection = useSelection(context);
  const { selected } = selection;
  const { pathAt, moveTo, edit, onExit } = useMoves(context);
  const isPresent = (at: number): boolean => at >= 0 && !deleted.includes(names[at]!);
  const openMenu = (at: number, anchor: { x: number; y: number }): void => {
    if (!isPresent(at)) return;
    const isSelected = selected.includes(pathAt(at));
    if (!isSelected) selection.clear();
    moveTo(at);
    setMenu({ paths: isSelected ? selected : [pathAt(at)], anchor });
  };
  const onClick = (event: MouseEvent): void => {
    const at = pointedIndex(event);
    if (at < 0 || isIn(event, ownInput)) return;
    if (isIn(event, '[data-menu]')) return openMenu(at, { x: event.clientX, y: event.clientY });
    const isTap = (event.nativeEvent as PointerEvent).pointerType === 'touch';
    if (event.shiftKey) selection.extend(at);
    else if (event.ctrlKey || event.metaKey || (isTap && selected.length > 0)) selection.toggle(at, !isTap);
    else {
      selection.clear();
      if (isIn(event, '[data-name]')) return onOpen(pathAt(at), false);
      if (isIn(event, '[data-value]') && isPresent(at)) return edit(at);
    }
    moveTo(at);
  };
  const onContextMenu = (event: MouseEvent): void => {
    if (isIn(event, ownInput)) return;
    const at = pointedIndex(event);
    // The keyboard's Menu key fires on the table and not on a row, so the menu then opens at the cursor's row.
    const box = event.currentTarget.querySelector(`[data-index="${index}"]`)?.getBoundingClientRect();
    if (at >= 0) openMenu(at, { x: event.clientX, y: event.clientY });
    else if (event.button !== 2 && box !== undefined) openMenu(index, { x: box.left + 40, y: box.bottom });
    else return;
    event.preventDefault();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // Without a draft, the browser would offer to save the page.
    if (shortcutOf(event, 'value') === 'save' && document.querySelector('[data-action-bar]') === null)
      event.preventDefault();
    if (isIn(event, ownInput)) return;
    const key = shortcutOf(event, 'children');
    const treeKey = shortcutOf(event, 'tree');
    const to = rowAfter(treeKey, context);
    if (to !== null) {
      if (event.shiftKey) selection.extend(to);
      moveTo(to);
    } else if (treeKey === 'treeMarkAll') selection.selectAll();
    else if (treeKey === 'treeUnmark' && selected.length > 0) selection.clear();
    else if (key === 'cellEdit') edit(Math.max(index, 0));
    else if (treeKey === 'treeMark' && index >= 0) selection.toggle(index, false);
    else if (key === 'childOpen' && index >= 0) onOpen(pathAt(index), false);
    else return void runKey(event, selected.length > 0 ? selected : isPresent(index) ? [pathAt(index)] : []);
    event.preventDefault();
  };
  const middleClick = useMiddleClick((at) => (isPresent(at) ? pathAt(at) : null));
  return { selected, onExit, handlers: { onClick, onContextMenu, onKeyDown, ...middleClick } };
}
