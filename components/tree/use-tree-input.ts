'use client';

import { useEffect, useRef, type KeyboardEvent, type MouseEvent } from 'react';
import { pointedIndex, selectionFor, useMiddleClick, useZnodeCommands } from '@/components/ui/znode-commands';
import type { RowStats } from '@/lib/queries/row-stats';
import { setZnodeClipboard } from '@/lib/queries/znode-clipboard';
import { pathsBetweenRows, selectionOf, siblings } from './marks';
import { commandFor, typeAhead, type TreeCommand } from './tree-keys';
import { nearestRow, type NodeRow, type TreeRow } from './tree-model';
import { rowHeightPx } from './tree-row';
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
  /** The key of the row that has the focus. */
  readonly active: string;
  readonly activeIndex: number;
  readonly setActive: (active: string) => void;
  readonly isLeaf: (row: NodeRow) => boolean;
  readonly scroller: { readonly current: HTMLDivElement | null };
  readonly scrollToIndex: (index: number) => void;
}

type Perform = (command: TreeCommand) => void;

export function useTreeInput(context: TreeInputContext) {
  const perform = usePerform(context);
  return { onKeyDown: useKeys(context, perform), ...usePointer(context, perform) };
}

/** Note rows can have the focus too. The zero byte keeps their key distinct from any path. */
function activeKey(row: TreeRow): string {
  return row.kind === 'node' ? row.path : `${row.path}\0note`;
}

export function indexOf(rows: readonly TreeRow[], active: string): number {
  const index = rows.findIndex((row) => activeKey(row) === active);
  return index >= 0 ? index : nearestRow(rows, active.split('\0')[0] ?? '/');
}

function usePerform(context: TreeInputContext): Perform {
  const { rows, marking, active, setActive, scrollToIndex } = context;
  // A range selection is anchored at the row that had the focus before its first key press or click.
  const range = useRef({ from: active, to: active });
  const focusRow = (index: number): void => {
    const row = rows[index];
    if (row !== undefined) setActive(activeKey(row));
    scrollToIndex(index);
  };
  const markTo = (index: number): void => {
    const row = rows[index];
    if (row === undefined) return;
    const from = range.current.to === active ? range.current.from : active;
    range.current = { from, to: activeKey(row) };
    marking.set(pathsBetweenRows(rows, indexOf(rows, from), index));
    focusRow(index);
  };
  return (command) => {
    switch (command.kind) {
      case 'expand':
        return context.onExpand(command.paths);
      case 'expandSubtree':
        return context.onExpandSubtree(command.path);
      case 'collapse':
        setActive(command.path);
        marking.clearBelow(command.path);
        return context.onCollapse(command.path);
      case 'select':
        marking.clear();
        return context.onSelect(command.path);
      case 'mark':
        return marking.toggle(command.path);
      case 'markTo':
        return markTo(command.index);
      case 'markSiblings':
        return marking.set(siblings(rows, command.path));
      case 'unmark':
        return marking.marks.size > 0 ? marking.clear() : setZnodeClipboard(null);
      case 'move':
        return focusRow(command.index);
    }
  };
}

function usePointer(context: TreeInputContext, perform: Perform) {
  const { rows, marking, stats, setActive } = context;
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
    setActive(row.path);
    if (!marking.marks.has(row.path)) marking.clear();
    setMenu({ paths: selectionFor(marking.marks, row.path), anchor: { x, y } });
  };
  const onClick = (event: MouseEvent): void => {
    const index = pointedIndex(event);
    const row = rows[index];
    if (row === undefined) return;
    const isOn = (part: string): boolean => (event.target as Element).closest(`[data-${part}]`) !== null;
    if (row.kind === 'node' && event.shiftKey) return perform({ kind: 'markTo', index });
    setActive(activeKey(row));
    const { path } = row;
    if (row.kind === 'note') return isOn('retry') ? context.onReload(path) : undefined;
    if (isOn('menu')) return openMenu(row, event.clientX, event.clientY);
    if (isOn('chevron'))
      return perform(row.expanded ? { kind: 'collapse', path } : { kind: 'expand', paths: [path] });
    const isTap = (event.nativeEvent as PointerEvent).pointerType === 'touch';
    if (event.ctrlKey || event.metaKey || (isTap && marking.marks.size > 0)) return marking.toggle(path);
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
  const { rows, activeIndex: index, marking, scroller, isLeaf } = context;
  const { runKey } = useZnodeCommands();
  const typed = useRef({ text: '', at: 0 });
  return (event) => {
    const row = rows[index];
    if (row?.kind === 'note' && row.note === 'fault' && event.key === 'Enter') {
      event.preventDefault();
      return context.onReload(row.path);
    }
    const isZnode = row?.kind === 'node' && row.isDeleted !== true;
    if (runKey(event, isZnode ? selectionOf(marking.marks, row.path) : [...marking.marks])) return;
    const marked = marking.marks.size > 0 || context.hasCut;
    const pageRows = Math.max(1, Math.floor((scroller.current?.clientHeight ?? 0) / rowHeightPx) - 1);
    // During type-ahead, a space is part of the text. Otherwise it marks the row.
    const typing = performance.now() - typed.current.at < typeAheadMs && typed.current.text !== '';
    const command =
      typing && event.key === ' ' ? null : commandFor(event, { rows, index, isLeaf, marked, pageRows });
    if (command !== null) {
      event.preventDefault();
      return perform(command);
    }
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key.length !== 1 || event.key === '?') return;
    const text = typing ? typed.current.text + event.key : event.key;
    typed.current = { text, at: performance.now() };
    const found = typeAhead(rows, index, text);
    event.preventDefault();
    event.stopPropagation();
    if (found !== null) perform({ kind: 'move', index: found });
  };
}
