'use client';

import { useLayoutEffect, useMemo, useState, type RefObject } from 'react';
import type { Fits } from './fit-name';
import { hiddenParts, visibleName } from '@/lib/base/visible-name';

let ruler: CanvasRenderingContext2D | null | undefined;

/** Returns a text that is as wide as this one is shown. A space stands for the padding of a hidden character's code. */
export const asWideAs = (text: string): string => visibleName(text) + ' '.repeat(hiddenParts(text).length);

export function widthOf(text: string, font: string): number {
  ruler ??= document.createElement('canvas').getContext('2d');
  if (ruler === null) return 0;
  if (ruler.font !== font) ruler.font = font;
  return ruler.measureText(asWideAs(text)).width;
}

/** Returns a test of whether a text fits into the element, or null while `whole` does. */
export function useRoom(ref: RefObject<HTMLElement | null>, whole: string): Fits | null {
  const [widthPx, setWidthPx] = useState(0);
  const [font, setFont] = useState('');
  useLayoutEffect(() => {
    const element = ref.current!;
    const measure = (): void => {
      const isCut = element.scrollWidth > element.clientWidth;
      setWidthPx(isCut ? element.clientWidth : 0);
      if (!isCut) return;
      const { fontWeight, fontSize, fontFamily } = getComputedStyle(element);
      setFont(`${fontWeight} ${fontSize} ${fontFamily}`);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref, whole]);
  // `clientWidth` is rounded.
  return useMemo(
    () => (widthPx === 0 ? null : (text) => widthOf(text, font) <= widthPx - 1),
    [widthPx, font],
  );
}
