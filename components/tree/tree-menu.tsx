'use client';

import { useState, type MouseEvent } from 'react';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import type { MenuTarget, TreeMenuProps } from './row-menu';

const menus = onDemand(() => import('./row-menu'));

/** Opens a row's context menu on right-click, or with the menu key on the focused row. */
export function TreeMenu({ children, ...props }: TreeMenuProps) {
  const { rows, activeIndex } = props;
  const [target, setTarget] = useState<MenuTarget | null>(null);
  const [open, setOpen] = useState(false);
  const impl = useOnDemand(menus, open);
  const onContextMenu = (event: MouseEvent<HTMLElement>): void => {
    event.preventDefault();
    const pointed = (event.target as HTMLElement).closest<HTMLElement>('[data-index]');
    const index = pointed === null ? activeIndex : Number(pointed.dataset['index']);
    const row = rows[index];
    if (row?.kind !== 'node') return;
    setTarget({ row, ...menuPositionOf(event, pointed, index) });
    setOpen(true);
  };
  return (
    <div className="h-full min-h-0" onContextMenu={onContextMenu}>
      {children}
      {impl !== null && target !== null && (
        <impl.RowMenu {...props} target={target} open={open} onOpenChange={setOpen} />
      )}
    </div>
  );
}

/** Returns the pointer's position. A keyboard event targets the whole tree, so it gets the position of the row. */
function menuPositionOf(
  event: MouseEvent<HTMLElement>,
  pointed: HTMLElement | null,
  index: number,
): { readonly x: number; readonly y: number } {
  const row = pointed ?? event.currentTarget.querySelector(`[data-index="${index}"]`);
  if (row === null || pointed !== null) return { x: event.clientX, y: event.clientY };
  const box = row.getBoundingClientRect();
  return { x: box.left + 40, y: box.bottom };
}
