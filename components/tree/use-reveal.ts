'use client';

import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import { endTreeFocusRequest, pathToFocus } from '@/components/ui/tree-focus';
import { useStore } from '@/components/ui/use-store';
import { parentPath } from '@/lib/protocol/path';
import { usePointInTime } from '@/lib/queries/point-in-time';
import { nearestRow, type Folder, type TreeRow } from './tree-model';
import { rowHeightPx } from './tree-row';
import { hasRoomForZnode } from './use-cursor';

interface RevealedTree {
  readonly selected: string;
  readonly filter: string;
  readonly rows: readonly TreeRow[];
  readonly folders: ReadonlyMap<string, Folder>;
  readonly onExpand: (paths: readonly string[]) => void;
}

/**
 * Scrolls a newly selected row into view, once. Later changes to the list do not scroll. On request the row also gets
 * the focus, or its nearest ancestor does if the znode is missing.
 */
export function useReveal(
  { selected, filter, rows, folders, onExpand }: RevealedTree,
  scroller: RefObject<HTMLElement | null>,
  scrollToIndex: (index: number, options?: { align?: 'center' }) => void,
): void {
  const reveal = useEffectEvent((index: number): void => {
    // Centers the row, so that its neighbors are visible too.
    if (!isInViewport(scroller.current, index)) scrollToIndex(index, { align: 'center' });
  });
  const revealed = useRef<string | null>(null);
  useEffect(() => {
    if (revealed.current === selected) return;
    const index = rows.findIndex((row) => row.kind === 'node' && row.path === selected);
    if (index < 0) return;
    revealed.current = selected;
    reveal(index);
  }, [selected, rows]);

  const isPast = usePointInTime() !== null;
  // A focus request is for the live, unfiltered tree. A filtered or past tree is about to be replaced, so it must not take it.
  const isWanted = useStore(pathToFocus) === selected && filter === '' && !isPast;
  // The user may have collapsed an ancestor since the znode was first opened.
  const expandAncestors = useEffectEvent(() => onExpand([parentPath(selected)]));
  useEffect(() => {
    if (isWanted && selected !== '/') expandAncestors();
  }, [isWanted, selected]);
  useEffect(() => {
    if (!isWanted) return;
    const index = nearestRow(rows, selected);
    const { path } = rows[index]!;
    // Waits while the row may still load. Otherwise an ancestor would get the focus, and arrow keys would start from there.
    if (path !== selected && folders.get(path)?.loading !== false) return;
    endTreeFocusRequest();
    if (!hasRoomForZnode()) return;
    scroller.current?.querySelector<HTMLElement>('[role=tree]')?.focus({ preventScroll: true });
    reveal(index);
  }, [isWanted, selected, rows, folders, scroller]);
}

function isInViewport(scroller: HTMLElement | null, index: number): boolean {
  if (scroller === null) return false;
  const top = index * rowHeightPx - scroller.scrollTop;
  return top >= 0 && top + rowHeightPx <= scroller.clientHeight;
}
