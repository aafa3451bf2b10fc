'use client';

import {
  useRef,
  useState,
  useSyncExternalStore,
  type CSSProperties,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
} from 'react';
import { useTranslations } from 'use-intl';
import { cx } from '@/components/ui/cx';
import { browserStore } from '@/lib/queries/browser-store';

/** Widths are percentages of the page, so that one choice suits a laptop and a large screen. */
const shareMin = 15;
const shareDefault = 36;
const shareMax = 70;
const keySteps: Readonly<Record<string, number>> = { ArrowLeft: -2, ArrowRight: 2, Home: -100, End: 100 };
const allClusters = '*';

const clamp = (share: number): number => Math.round(Math.min(shareMax, Math.max(shareMin, share)) * 10) / 10;
const store = browserStore('treeWidth', (text) => (Number(text) > 0 ? clamp(Number(text)) : null));
const keep = (share: number | null): void => store.write(allClusters, share === null ? '' : String(share));

export interface SidePaneProps {
  readonly className?: string | false;
  readonly children: ReactNode;
}

/** The left pane of a page, with a splitter on its edge. A double click restores the default width. */
export function SidePane({ className, children }: SidePaneProps) {
  const t = useTranslations('tree');
  const pane = useRef<HTMLDivElement>(null);
  const kept = useSyncExternalStore(
    store.subscribe,
    () => store.read(allClusters),
    () => null,
  );
  const [dragged, setDragged] = useState<number | null>(null);
  const share = dragged ?? kept;
  /** Returns the share at which the pane would end at `x`, by default where it ends now. */
  const shareAt = (x = pane.current!.getBoundingClientRect().right): number => {
    const { left, width } = pane.current!.parentElement!.getBoundingClientRect();
    return clamp((100 * (x - left)) / width);
  };
  const onPointerMove = (event: PointerEvent): void => {
    if (event.currentTarget.hasPointerCapture(event.pointerId)) setDragged(shareAt(event.clientX));
  };
  const onRelease = (): void => {
    if (dragged !== null) keep(dragged);
    setDragged(null);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = keySteps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    keep(clamp(shareAt() + step));
  };
  const width = share === null ? `clamp(260px, ${shareDefault}%, 560px)` : `max(200px, ${share}%)`;
  return (
    <div
      ref={pane}
      style={{ '--side': width } as CSSProperties}
      className={cx(
        'relative min-h-0 w-full shrink-0 border-r border-line md:block md:w-(--side)',
        // The search pane (`data-wide-pane`) shows whole paths and lines, so its default width is larger.
        share === null && 'xl:has-data-wide-pane:w-1/2',
        className,
      )}
    >
      {children}
      <div
        role="separator"
        aria-orientation="vertical"
        aria-label={t('width')}
        aria-valuemin={shareMin}
        aria-valuemax={shareMax}
        aria-valuenow={Math.round(share ?? shareDefault)}
        tabIndex={0}
        onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
        onPointerMove={onPointerMove}
        onLostPointerCapture={onRelease}
        onDoubleClick={() => keep(null)}
        onKeyDown={onKeyDown}
        className="absolute inset-y-0 -right-1 z-10 w-1.5 cursor-col-resize touch-none outline-none select-none hover:bg-accent-text/40 focus-visible:bg-accent-text active:bg-accent-text max-md:hidden"
      />
    </div>
  );
}
