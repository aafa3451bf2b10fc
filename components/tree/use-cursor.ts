'use client';

import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useZnodeCommands } from '@/components/ui/znode-commands';
import type { TreeRow } from './tree-model';

/** Key presses this close together count as one movement, of which only the first and the last znode are opened. */
const tapMs = 150;
/** Longer than the slowest usual repeat of a held key. Releasing the key ends the wait. */
const heldMs = 600;

/** The row that keys act on. It is the shown znode, except during a fast movement, on a note row, and on a narrow screen. */
export interface Cursor {
  /** A path, or the key of a note row. */
  readonly key: string;
  readonly moveTo: (row: TreeRow, isHeld: boolean) => void;
  /** Shows the cursor's znode now, if a movement has not done so yet. */
  readonly settle: () => void;
  readonly onKeyUp: () => void;
  /** Returns to the shown znode. The next movement gets its own entry in the browser's history. */
  readonly reset: () => void;
}

/** The zero byte keeps a note row's key distinct from any path. */
export const cursorKey = (row: TreeRow): string => (row.kind === 'node' ? row.path : `${row.path}\0note`);

export const isOnZnode = ({ key }: Cursor): boolean => key !== '' && !key.includes('\0');

/** Below Tailwind's `md`, showing a znode hides the tree. */
export const hasRoomForZnode = (): boolean => matchMedia('(min-width: 48rem)').matches;

export function useCursor(shown: string): Cursor {
  const { follow } = useZnodeCommands();
  const [ahead, setAhead] = useState<{ key: string; shown: string } | null>(null);
  if (ahead !== null && ahead.shown !== shown) setAhead(null);
  const latest = useRef({ shown, follow });
  useEffect(() => void (latest.current = { shown, follow }));
  const waiting = useRef<{ path: string; isHeld: boolean; timer: ReturnType<typeof setTimeout> }>(null);
  const movement = useRef({ at: -Infinity, reached: '' });
  const cancel = (): void => {
    clearTimeout(waiting.current?.timer);
    waiting.current = null;
  };
  // Cancels the pending opening if another znode is opened first, or if the tree unmounts.
  useEffect(() => cancel, [shown]);
  const show = (path: string): void => {
    cancel();
    setAhead(null);
    const { shown: before, follow: onFollow } = latest.current;
    if (path === before) return;
    onFollow(path, movement.current.reached === before && before !== '');
    movement.current.reached = path;
  };
  const settle = (): void => void (waiting.current !== null && show(waiting.current.path));
  return {
    key: ahead?.shown === shown ? ahead.key : shown,
    moveTo: (row, isHeld) => {
      const isQuick = isHeld || performance.now() - movement.current.at < tapMs;
      movement.current.at = performance.now();
      const isShowable = row.kind === 'node' && hasRoomForZnode();
      if (isShowable && !isQuick) return show(row.path);
      cancel();
      setAhead({ key: cursorKey(row), shown });
      if (!isShowable) return;
      // Renders synchronously, because a deferred render would undo a key press that arrives before it.
      const timer = setTimeout(() => flushSync(settle), isHeld ? heldMs : tapMs);
      waiting.current = { path: row.path, isHeld, timer };
    },
    settle,
    onKeyUp: () => void (waiting.current?.isHeld === true && settle()),
    reset: () => {
      cancel();
      setAhead(null);
      movement.current.reached = '';
    },
  };
}
