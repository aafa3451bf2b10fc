'use client';

import { useVirtualizer } from '@tanstack/react-virtual';
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { changeRowPx as heightPx } from '@/components/ui/change-row';

/** Renders only the visible change rows. In a scrolled list, they keep their place when rows are added above. */
export function useVirtualRows(scroller: RefObject<HTMLElement | null>, keys: readonly string[]) {
  // oxlint-disable-next-line react/incompatible-library -- its functions are called in this render only
  const virtualizer = useVirtualizer({
    count: keys.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => heightPx,
    overscan: 8,
  });
  const previous = useRef(keys);
  useLayoutEffect(() => {
    const element = scroller.current!;
    const first = Math.floor(element.scrollTop / heightPx);
    const now = keys.indexOf(previous.current[first] ?? '');
    previous.current = keys;
    // A row that is now the first one is a series that continued, and the others did not move with it.
    if (element.scrollTop > 0 && now > 0 && now !== first) element.scrollBy(0, (now - first) * heightPx);
  }, [scroller, keys]);
  return {
    heightPx,
    totalPx: keys.length * heightPx,
    indexes: virtualizer.getVirtualItems().map(({ index }) => index),
    scrollTo: (index: number) => virtualizer.scrollToIndex(index),
  };
}
