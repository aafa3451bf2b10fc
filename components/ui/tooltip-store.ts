import type { ReactNode } from 'react';
import { Store } from '@/lib/base/store';

export type TooltipSide = 'top' | 'bottom' | 'left' | 'right';

export interface ShownTooltip {
  /** The ID of the component that shows it. Only the owner can hide it. */
  readonly owner: string;
  readonly anchor: HTMLElement;
  readonly content: ReactNode;
  readonly side: TooltipSide;
}

const openDelayMs = 350;
/** Within this time after leaving a tooltip, the next one opens without delay. */
const closeDelayMs = 120;

export class TooltipStore {
  readonly shown = new Store<ShownTooltip | null>(null);
  private timer: ReturnType<typeof setTimeout> | undefined;

  showSoon(tooltip: ShownTooltip): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.shown.set(tooltip), this.shown.get() === null ? openDelayMs : 0);
  }

  show(tooltip: ShownTooltip): void {
    clearTimeout(this.timer);
    this.shown.set(tooltip);
  }

  hideSoon(owner: string): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.hide(owner), closeDelayMs);
  }

  hide(owner: string): void {
    const shown = this.shown.get();
    if (shown !== null && shown.owner !== owner) return;
    clearTimeout(this.timer);
    this.shown.set(null);
  }

  update(owner: string, content: ReactNode): void {
    const shown = this.shown.get();
    if (shown?.owner === owner && shown.content !== content) this.shown.set({ ...shown, content });
  }
}

interface Size {
  readonly width: number;
  readonly height: number;
}
interface Box extends Size {
  readonly left: number;
  readonly top: number;
}

const gapPx = 6;
const edgePx = 4;
const opposite = { top: 'bottom', bottom: 'top', left: 'right', right: 'left' } as const;

/** Places a tooltip on the requested side of its anchor, or opposite if it does not fit, and always inside the window. */
export function placeTooltip(
  anchor: Box,
  box: Size,
  view: Size,
  side: TooltipSide,
): { left: number; top: number } {
  const at = (where: TooltipSide) => ({
    left:
      where === 'left'
        ? anchor.left - box.width - gapPx
        : where === 'right'
          ? anchor.left + anchor.width + gapPx
          : anchor.left + (anchor.width - box.width) / 2,
    top:
      where === 'top'
        ? anchor.top - box.height - gapPx
        : where === 'bottom'
          ? anchor.top + anchor.height + gapPx
          : anchor.top + (anchor.height - box.height) / 2,
  });
  const fits = ({ left, top }: { left: number; top: number }, where: TooltipSide) =>
    where === 'top'
      ? top >= edgePx
      : where === 'bottom'
        ? top + box.height <= view.height - edgePx
        : where === 'left'
          ? left >= edgePx
          : left + box.width <= view.width - edgePx;
  const wanted = at(side);
  const position = fits(wanted, side) ? wanted : at(opposite[side]);
  return {
    left: Math.max(edgePx, Math.min(position.left, view.width - box.width - edgePx)),
    top: Math.max(edgePx, Math.min(position.top, view.height - box.height - edgePx)),
  };
}
