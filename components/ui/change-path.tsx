'use client';

import { useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore, type RefObject } from 'react';
import { fitPath, type Names } from '@/lib/base/fit-path';
import { clockOf } from '@/lib/base/format';
import { shortPath } from '@/lib/base/readable-names';
import { Store } from '@/lib/base/store';
import { visibleName } from '@/lib/base/visible-name';
import { cx } from './cx';
import { useDisplay } from './display';
import { storedProps } from './readable-path';
import { VisibleText } from './visible-text';

/** The paths of all rendered rows. Each row adds its own, so no list has to pass them down. */
const rendered = new Set<Names>();
const none: readonly Names[] = [];
const published = new Store(none);
let isStale = false;

/** Many rows mount in one commit, and are published together. */
function publish(): void {
  if (isStale) return;
  isStale = true;
  queueMicrotask(() => {
    isStale = false;
    published.set([...rendered]);
  });
}

/** Only a row that lacks room renders again when the other rows change. */
function useOtherPaths(names: Names, isNeeded: boolean): readonly Names[] {
  useLayoutEffect(() => {
    rendered.add(names);
    publish();
    return () => {
      rendered.delete(names);
      publish();
    };
  }, [names]);
  return useSyncExternalStore(
    published.subscribe,
    () => (isNeeded ? published.get() : none),
    () => none,
  );
}

let ruler: CanvasRenderingContext2D | null | undefined;

function widthOf(text: string, font: string): number {
  ruler ??= document.createElement('canvas').getContext('2d');
  if (ruler === null) return 0;
  if (ruler.font !== font) ruler.font = font;
  return ruler.measureText(visibleName(text)).width;
}

/** Returns a test of whether a text fits into the element. Everything fits until the element has a width. */
function useFits(ref: RefObject<HTMLElement | null>): (text: string) => boolean {
  const [widthPx, setWidthPx] = useState(0);
  const [font, setFont] = useState('');
  useLayoutEffect(() => {
    const element = ref.current!;
    const { fontSize, fontFamily } = getComputedStyle(element);
    const measure = (): void => setWidthPx(element.clientWidth);
    setFont(`${fontSize} ${fontFamily}`);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  // `clientWidth` is rounded.
  return useMemo(() => (text) => widthPx === 0 || widthOf(text, font) <= widthPx - 1, [widthPx, font]);
}

/** The path of a change, with the znode's name in bold. If it lacks room, it keeps what differs from the other rows. */
export function ChangePath({ path }: { readonly path: string }) {
  const { zone } = useDisplay();
  const ref = useRef<HTMLSpanElement>(null);
  const fits = useFits(ref);
  // A decoded name can contain slashes.
  const names = useMemo(
    () =>
      path
        .slice(1)
        .split('/')
        .map((name) => shortPath(name, clockOf(zone))),
    [path, zone],
  );
  const whole = `/${names.join('/')}`;
  const isCut = useMemo(() => !fits(whole), [fits, whole]);
  const others = useOtherPaths(names, isCut);
  const { parent, name } = useMemo(() => fitPath(names, others, fits), [names, others, fits]);
  return (
    <span
      ref={ref}
      {...(whole !== path && storedProps(path, clockOf(zone)))}
      className="block truncate font-mono text-xs leading-5 whitespace-pre"
    >
      {isCut && <span className="sr-only select-none">{whole}</span>}
      <bdi dir="ltr" aria-hidden={isCut || undefined} className={cx(whole !== path && 'explained')}>
        <span className="text-ink-2">
          <VisibleText text={parent + name} to={parent.length} />
        </span>
        <b className="font-semibold">
          <VisibleText text={parent + name} from={parent.length} />
        </b>
      </bdi>
    </span>
  );
}
