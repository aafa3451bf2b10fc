'use client';

import { PinOff, ZoomIn, ZoomOut } from 'lucide-react';
import { useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import type { TimeRange } from './chart-data';
import type { MetricsState } from './use-metrics-state';

/** Zooms without dragging: around the pinned time if there is one, and otherwise around the middle. */
export function ZoomControls({ state, range }: { readonly state: MetricsState; readonly range: TimeRange }) {
  const t = useTranslations('metrics.zoom');
  const { from, to } = range;
  const centre = state.at !== null && state.at >= from && state.at <= to ? state.at : (from + to) / 2;
  const zoomBy = (factor: number) =>
    state.zoomBetween(centre - ((to - from) * factor) / 2, centre + ((to - from) * factor) / 2);
  const zoomOut = useRef<HTMLButtonElement>(null);
  // These buttons remove themselves, so the focus moves on to one that stays.
  const leave = (action: () => void) => {
    zoomOut.current?.focus();
    action();
  };
  return (
    <span className="flex flex-wrap items-center gap-1">
      {state.at !== null && (
        <Button icon={PinOff} onClick={() => leave(() => state.setAt(null))}>
          {t('unpin')}
        </Button>
      )}
      {state.from !== null && <Button onClick={() => leave(state.resetZoom)}>{t('reset')}</Button>}
      <IconButton ref={zoomOut} icon={ZoomOut} label={t('out')} onClick={() => zoomBy(2)} />
      <IconButton icon={ZoomIn} label={t('in')} hint={t('hint')} onClick={() => zoomBy(0.5)} />
    </span>
  );
}
