'use client';

import { ZoomIn, ZoomOut } from 'lucide-react';
import { useRef } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import type { ChartView } from './chart-view';

/** Zooms an enlarged chart without dragging. */
export function ZoomControls({ state, range }: Pick<ChartView, 'state' | 'range'>) {
  const t = useTranslations('metrics.zoom');
  const zoomOut = useRef<HTMLButtonElement>(null);
  // The button removes itself, so the focus moves on to one that stays.
  const reset = () => {
    zoomOut.current?.focus();
    state.resetZoom();
  };
  return (
    <span className="ml-auto flex items-center gap-1">
      {state.from !== null && <Button onClick={reset}>{t('reset')}</Button>}
      <IconButton ref={zoomOut} icon={ZoomOut} label={t('out')} onClick={() => state.zoomBy(2, range)} />
      <IconButton icon={ZoomIn} label={t('in')} hint={t('hint')} onClick={() => state.zoomBy(0.5, range)} />
    </span>
  );
}
