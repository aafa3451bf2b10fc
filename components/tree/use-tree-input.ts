'use client';

import { useEffect, useRef, type KeyboardEvent, type MouseEvent } from 'react';
import { pointedIndex, selectionFor, useMiddleClick, useZnodeCommands } from '@/components/ui/znode-commands';
import type { RowStats } from '@/lib/queries/row-stats';
import { setZnodeClipboard } from '@/lib/queries/znode-clipboard';
import { pathsBetweenRows, selectionOf, siblings } from './marks';
import { commandFor, typeAhead, type TreeCommand } from './tree-keys';
import { nearestRow, type NodeRow, type TreeRow } from './tree-model';
import { rowHeightPx } from './tree-row';
import { cursorKey, isOnZnode, type Cursor } from './use-cursor';
import type { Marking } from './use-marks';

const typeAheadMs = 700;

export interface TreeHandlers {
  readonly onSelect: (path: string) => void;
  readonly onExpand: (paths: readonly string[]) => void;
  readonly onExpandSubtree: (path: string) => void;
  readonly onCollapse: (path: string) => void;
  readonly onReload: (path: string) => void;
}

/** What the handlers of the tree's keys and clicks need to know. */
export interface TreeInputContext extends TreeHandlers {
  readonly rows: readonly TreeRow[];
  readonly stats: RowStats;
  readonly selected: string;
  readonly marking: Marking;
  readonly hasCut: boolean;
  readonly cursor: Cursor;
  /** The cursor's row, or that of its nearest ancestor. */
  readonly activeIndex: number;
  readonly isLeaf: (row: NodeRow) => boolean;
  readonly scroller: { readonly current: HTMLDivElement | null };
  readonly scrollToIndex: (index: number) => void;
}

/** `key` is the press that gave the command. A click has none. */
type Perform = (command: TreeCommand, key?: KeyboardEvent) => void;

export function useTreeInput(context: TreeInputContext) {
  const { cursor } = context;
  const { perform, anchorAt } = usePerform(context);
  return {
    onKeyDown: useKeys(context, perform),
    onKeyUp: cursor.onKeyUp,
    onBlur: (): void => {
      cursor.settle();
      cursor.reset();
    },
    ...usePointer(context, perform, anchorAt),
  };
}

export function indexOf(rows: readonly TreeRow[], key: string): number {
  const index = rows.findIndex((row) => cursorKey(row) === key);
  return index >= 0 ? index : nearestRow(rows, key.split('\0')[0] ?? '/');
}

function usePerform(context: TreeInputContext): { perform: Perform; anchorAt: (path: string) => void } {
  const { rows, marking, cursor, scrollToIndex } = context;
  // A range selection keeps its anchor while the cursor stays where the range left it.
  const range = useRef({ from: '', cursor: '' });
  const moveTo = (index: number, key: KeyboardEvent | undefined): void => {
    const row = rows[index];
    if (row !== undefined) cursor.moveTo(row, key?.repeat === true);
    scrollToIndex(index);
  };
  const markTo = (index: number, key: KeyboardEvent | undefined): void => {
    const row = rows[index];
    if (row === undefined) return;
    const isContinued = range.current.cursor === cursor.key && marking.marks.size > 0;
    const from = isContinued ? range.current.from : cursor.key;
    range.current = { from, cursor: key === undefined ? cursor.key : cursorKey(row) };
    marking.set(pathsBetweenRows(rows, indexOf(rows, from), index));
    if (key !== undefined) moveTo(index, key);
  };
  const perform: Perform = (command, key) => {
    switch (command.kind) {
      case 'expand':
        return context.onExpand(command.paths);
      case 'expandSubtree':
        return context.onExpandSubtree(command.path);
      case 'collapse':
        marking.clearBelow(command.path);
        return context.onCollapse(command.path);
      case 'select':
        marking.clear();
        cursor.reset();
        return context.onSelect(command.path);
      case 'mark':
        return marking.toggle(command.path);
      case 'markTo':
        return markTo(command.index, key);
      case 'markSiblings':
        return marking.set(siblings(rows, command.path));
      case 'unmark':
        return marking.marks.size > 0 ? marking.clear() : setZnodeClipboard(null);
      case 'move':
        return moveTo(command.index, key);
    }
  };
  return { perform, anchorAt: (from) => void (range.current = { from, cursor: cursor.key }) };
}

function usePointer(context: TreeInputContext, perform: Perform, anchorAt: (path: string) => void) {
  const { rows, marking, stats } = context;
  const { setMenu } = useZnodeCommands();
  /** A clicked row. It expands as soon as its Stat shows that it has children. */
  const opening = useRef<string | null>(null);
  const openIfFolder = (): void => {
    const path = opening.current;
    const known = path === null ? undefined : stats.get(path);
    if (path === null || (known === undefined && path !== '/')) return;
    opening.current = null;
    if (known?.stat?.numChildren !== 0) context.onExpand([path]);
  };
  useEffect(openIfFolder);
  const openMenu = (row: NodeRow, x: number, y: number): void => {
    if (row.isDeleted === true) return;
    if (!marking.marks.has(row.path)) marking.clear();
    setMenu({ paths: selectionFor(marking.marks, row.path), anchor: { x, y } });
  };
  const onClick = (event: MouseEvent): void => {
    const index = pointedIndex(event);
    const row = rows[index];
    if (row === undefined) return;
    const isOn = (part: string): boolean => (event.target as Element).closest(`[data-${part}]`) !== null;
    if (row.kind === 'node' && event.shiftKey) return perform({ kind: 'markTo', index });
    const { path } = row;
    if (row.kind === 'note') return isOn('retry') ? context.onReload(path) : undefined;
    if (isOn('menu')) return openMenu(row, event.clientX, event.clientY);
    if (isOn('chevron'))
      return perform(row.expanded ? { kind: 'collapse', path } : { kind: 'expand', paths: [path] });
    const isTap = (event.nativeEvent as PointerEvent).pointerType === 'touch';
    if (event.ctrlKey || event.metaKey || (isTap && marking.marks.size > 0)) {
      anchorAt(path);
      return marking.toggle(path);
    }
    // The second click of a double click would close the folder again.
    if (event.detail > 1) return;
    // Opening a folder's value does not close the folder. A second click does.
    const isShown = path === context.selected && marking.marks.size === 0;
    if (row.expanded && isShown && !isTap && path !== '/') return perform({ kind: 'collapse', path });
    perform({ kind: 'select', path });
    opening.current = row.expanded ? null : path;
    openIfFolder();
  };
  const onContextMenu = (event: MouseEvent): void => {
    event.preventDefault();
    const pointed = pointedIndex(event);
    if (pointed < 0) context.cursor.settle();
    const row = rows[pointed < 0 ? context.activeIndex : pointed];
    if (row?.kind !== 'node') return;
    if (pointed >= 0) return openMenu(row, event.clientX, event.clientY);
    // The menu key targets the whole tree, and so does a click below the last row.
    const box = event.currentTarget
      .querySelector(`[data-index="${context.activeIndex}"]`)
      ?.getBoundingClientRect();
    const isKey = event.button !== 2;
    const anchor =
      isKey && box !== undefined
        ? { x: box.left + 40, y: box.bottom }
        : { x: event.clientX, y: event.clientY };
    setMenu({ paths: isKey ? selectionOf(marking.marks, row.path) : ['/'], anchor });
  };
  const middleClick = useMiddleClick((index) => (rows[index]?.kind === 'node' ? rows[index].path : null));
  return { onClick, onContextMenu, ...middleClick };
}

function useKeys(context: TreeInputContext, perform: Perform): (event: KeyboardEvent) => void {
  const { rows, activeIndex: index, marking, cursor, scroller, isLeaf } = context;
  const { runKey } = useZnodeCommands();
  const typed = useRef({ text: '', at: 0 });
  return (event) => {
    const row = rows[index];
    if (row?.kind === 'note' && row.note === 'fault' && event.key === 'Enter') {
      event.preventDefault();
      return context.onReload(row.path);
    }
    // The shown znode may have no row. Its command must not go to the nearest ancestor that has one.
    const isZnode = isOnZnode(cursor) && row?.kind === 'node' && row.isDeleted !== true;
    const selection = isZnode ? selectionOf(marking.marks, cursor.key) : [...marking.marks];
    if (runKey(event, selection)) return cursor.settle();
    const marked = marking.marks.size > 0 || context.hasCut;
    const pageRows = Math.max(1, Math.floor((scroller.current?.clientHeight ?? 0) / rowHeightPx) - 1);
    // During type-ahead, a space is part of the text. Otherwise it marks the row.
    const typing = performance.now() - typed.current.at < typeAheadMs && typed.current.text !== '';
    const command =
      typing && event.key === ' ' ? null : commandFor(event, { rows, index, isLeaf, marked, pageRows });
    if (command !== null) {
      event.preventDefault();
      return perform(command, event);
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key.length !== 1 || event.key === '?') return;
    const text = typing ? typed.current.text + event.key : event.key;
    typed.current = { text, at: performance.now() };
    const found = typeAhead(rows, index, text);
    event.preventDefault();
    event.stopPropagation();
    if (found !== null) perform({ kind: 'move', index: found }, event);
  };
}
