'use client';

import {
  cloneElement,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  type FocusEvent,
  type MouseEvent,
  type PointerEvent,
  type ReactElement,
  type ReactNode,
} from 'react';
import { TooltipStore, placeTooltip, type TooltipSide } from './tooltip-store';
import { useStore } from './use-store';

/**
 * The whole page shares one tooltip layer. A tooltip opens after a delay on hover, and immediately on keyboard focus.
 * It can itself be hovered, and Escape closes it.
 */
const store = new TooltipStore();

interface TriggerProps {
  readonly onPointerEnter?: (event: PointerEvent<HTMLElement>) => void;
  readonly onPointerLeave?: (event: PointerEvent<HTMLElement>) => void;
  readonly onPointerDown?: (event: PointerEvent<HTMLElement>) => void;
  readonly onClick?: (event: MouseEvent<HTMLElement>) => void;
  readonly onFocus?: (event: FocusEvent<HTMLElement>) => void;
  readonly onBlur?: (event: FocusEvent<HTMLElement>) => void;
}

export interface TooltipProps {
  readonly content: ReactNode;
  readonly side?: TooltipSide;
  /** For an element without an action of its own, so that touch screens show the tooltip too. */
  readonly opensOnClick?: boolean;
  /** A single element with its own accessible name. The tooltip only adds to that. */
  readonly children: ReactElement;
}

export function Tooltip({ content, side = 'top', opensOnClick = false, children }: TooltipProps) {
  const owner = useId();
  const child = children as ReactElement<TriggerProps>;
  // The content may change while it is shown, for example to "Copied".
  useEffect(() => store.update(owner, content), [owner, content]);
  useEffect(() => () => store.hide(owner), [owner]);
  return cloneElement(child, {
    onPointerEnter: (event) => {
      child.props.onPointerEnter?.(event);
      if (event.pointerType !== 'touch')
        store.showSoon({ owner, anchor: event.currentTarget, content, side });
    },
    onPointerLeave: (event) => {
      child.props.onPointerLeave?.(event);
      store.hideSoon(owner);
    },
    onPointerDown: (event) => {
      child.props.onPointerDown?.(event);
      if (!opensOnClick) store.hide(owner);
    },
    ...(opensOnClick && {
      onClick: (event) => store.show({ owner, anchor: event.currentTarget, content, side }),
    }),
    onFocus: (event) => {
      child.props.onFocus?.(event);
      if (event.currentTarget.matches(':focus-visible'))
        store.show({ owner, anchor: event.currentTarget, content, side });
    },
    onBlur: (event) => {
      child.props.onBlur?.(event);
      store.hide(owner);
    },
  });
}

/** Renders the current tooltip. Mounted once, at the root. */
export function TooltipLayer() {
  const shown = useStore(store.shown);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (shown === null || box.current === null) return;
    const { left, top } = placeTooltip(
      shown.anchor.getBoundingClientRect(),
      box.current.getBoundingClientRect(),
      { width: innerWidth, height: innerHeight },
      shown.side,
    );
    box.current.style.left = `${left}px`;
    box.current.style.top = `${top}px`;
  }, [shown]);
  useEffect(() => {
    if (shown === null) return;
    const hide = () => store.hide(shown.owner);
    const onKey = (event: KeyboardEvent) => event.key === 'Escape' && hide();
    document.addEventListener('keydown', onKey, true);
    document.addEventListener('scroll', hide, true);
    return () => {
      document.removeEventListener('keydown', onKey, true);
      document.removeEventListener('scroll', hide, true);
    };
  }, [shown]);
  if (shown === null) return null;
  return (
    <div
      ref={box}
      role="tooltip"
      onPointerEnter={() => store.show(shown)}
      onPointerLeave={() => store.hideSoon(shown.owner)}
      className="fixed top-0 left-0 z-50 max-w-80 rounded-base bg-ink px-2 py-1 text-xs wrap-break-word whitespace-pre-line text-canvas shadow-lift"
    >
      {shown.content}
    </div>
  );
}
