'use client';

import { useEffect, useEffectEvent, useState, type DragEvent } from 'react';
import { canDrop } from './marks';
import type { NodeRow } from './tree-model';
import { selectionFor, useZnodeCommands } from '@/components/ui/znode-commands';

const expandAfterMs = 700;
/** Differs between tabs, because another tab's paths may be of another cluster. */
const dragType = `application/x-zoodeck-${Math.random().toString(36).slice(2)}`;

/** As in file managers, Ctrl or Option copies. */
const isCopy = (event: DragEvent): boolean => event.ctrlKey || event.altKey;

export interface Drag {
  /** The znode that would receive a drop. */
  readonly over: string | null;
  readonly handlers: Record<
    `onDrag${'Start' | 'Over' | 'Leave' | 'End'}` | 'onDrop',
    (event: DragEvent) => void
  >;
}

/** Moves or copies rows by dragging. A folder opens when the pointer rests on it. */
export function useDrag(rowOf: (event: DragEvent) => NodeRow | null, onOpen: (path: string) => void): Drag {
  const { marks, drop } = useZnodeCommands();
  const [dragged, setDragged] = useState<readonly string[] | null>(null);
  const [over, setOver] = useState<string | null>(null);
  const open = useEffectEvent(onOpen);
  useEffect(() => {
    if (over === null) return;
    const timer = setTimeout(() => open(over), expandAfterMs);
    return () => clearTimeout(timer);
  }, [over]);
  const targetOf = (event: DragEvent): string | null => {
    const path = rowOf(event)?.path;
    // A row that scrolls away gets no `dragend`, so `dragged` alone does not prove that this drag began here.
    const isOwn = dragged !== null && event.dataTransfer.types.includes(dragType);
    return path !== undefined && isOwn && canDrop(dragged, path, !isCopy(event)) ? path : null;
  };
  const end = (): void => {
    setDragged(null);
    setOver(null);
  };
  return {
    over,
    handlers: {
      onDragStart: (event) => {
        const row = rowOf(event);
        if (row === null) return;
        const paths = selectionFor(marks, row.path);
        event.dataTransfer.setData('text/plain', paths.join('\n'));
        event.dataTransfer.setData(dragType, '');
        event.dataTransfer.effectAllowed = 'copyMove';
        setDragged(paths);
      },
      onDragOver: (event) => {
        const target = targetOf(event);
        setOver(target);
        if (target === null) return;
        event.preventDefault();
        event.dataTransfer.dropEffect = isCopy(event) ? 'copy' : 'move';
      },
      onDragLeave: (event) => {
        if (!event.currentTarget.contains(event.relatedTarget as Node | null)) setOver(null);
      },
      onDragEnd: end,
      onDrop: (event) => {
        const target = targetOf(event);
        end();
        if (target === null || dragged === null) return;
        event.preventDefault();
        drop(dragged, target, !isCopy(event));
      },
    },
  };
}
