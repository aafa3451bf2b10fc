'use client';

import { ZoomIn, ZoomOut } from 'lucide-react';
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
  return (
    <span className="flex items-center gap-1">
      {state.from !== null && <Button onClick={state.resetZoom}>{t('reset')}</Button>}
      <IconButton icon={ZoomOut} label={t('out')} onClick={() => zoomBy(2)} />
      <IconButton icon={ZoomIn} label={t('in')} hint={t('hint')} onClick={() => zoomBy(0.5)} />
    </span>
  );
}
