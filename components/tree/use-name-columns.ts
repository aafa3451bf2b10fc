'use client';

import { useCallback, useLayoutEffect, useState, type RefObject } from 'react';
import { widthOf } from '@/components/ui/use-room';
import { indent } from './tree-row';

/** A row's chevron, icon and padding, and a count of children. Every row leaves this room, whatever marks it has. */
const besideNamePx = 48 + 36;
/** The button of the row's menu. */
const touchPx = 32;

/** Returns how many characters of a name fit into a row of each level. */
export function useNameColumns(scroller: RefObject<HTMLElement | null>): (level: number) => number {
  const [roomPx, setRoomPx] = useState(Infinity);
  const [characterPx, setCharacterPx] = useState(1);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return;
    const measure = (): void => {
      const menuPx = matchMedia('(pointer: coarse)').matches ? touchPx : 0;
      setRoomPx(element.clientWidth - besideNamePx - menuPx);
      setCharacterPx(widthOf('0', `12px ${getComputedStyle(element).getPropertyValue('--font-code')}`));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [scroller]);
  return useCallback(
    (level) => Math.floor((roomPx - Number(indent(level).paddingLeft)) / characterPx),
    [roomPx, characterPx],
  );
}
