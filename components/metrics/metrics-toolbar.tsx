'use client';

import { ChevronDown, Ellipsis, GitCompareArrows, Plus, Undo2, Users, ZoomIn, ZoomOut } from 'lucide-react';
import { useRef, useState } from 'react';
import { useTranslations } from 'use-intl';
import { Button, IconButton } from '@/components/ui/button';
import { lazyComponent } from '@/components/ui/lazy';
import { Menu, MenuItem, MenuSeparator } from '@/components/ui/menu';
import { onDemand, useOnDemand } from '@/components/ui/on-demand';
import { Segmented } from '@/components/ui/segmented';
import type { MetricsResponse } from '@/lib/api/metrics';
import { drawnRange } from './chart-data';
import { usePeriodText } from './load/use-period-text';
import { MemberLegend } from './member-legend';
import { shownRange, views, type MetricsState } from './use-metrics-state';

const KeyPicker = lazyComponent(() => import('./key-picker').then((module) => module.KeyPicker));
const rangePicker = onDemand(() => import('./range-picker'));

interface ToolbarProps {
  readonly cluster: string;
  readonly state: MetricsState;
  readonly metrics: MetricsResponse | undefined;
  readonly onWhatChanged: () => void;
}

/** The page's one row of controls. It is sticky, unless the window is too short. */
export function MetricsToolbar(props: ToolbarProps) {
  const { state, metrics } = props;
  const t = useTranslations('metrics');
  const words = useTranslations('timeline');
  const hasCharts = state.view === 'charts';
  return (
    <header className="top-0 z-20 -mx-1 -mt-2 mb-1 flex flex-wrap items-start gap-x-3 gap-y-1 bg-canvas px-1 py-2 [@media(height>=30rem)]:sticky">
      <h1 className="text-xl">{t('title')}</h1>
      <Segmented
        label={words('view')}
        value={state.view}
        onChange={state.setView}
        options={views.map((value) => ({ value, label: words(value === 'charts' ? 'charts' : 'title') }))}
      />
      {hasCharts && metrics !== undefined && <MemberLegend metrics={metrics} state={state} />}
      <div className="flex max-w-full flex-wrap gap-1.5 sm:ml-auto">
        <RangeControls {...props} />
        {hasCharts && <ChartActions {...props} />}
      </div>
    </header>
  );
}

function RangeControls({ state, metrics }: ToolbarProps) {
  const t = useTranslations('metrics');
  const periodText = usePeriodText();
  const [isWanted, setWanted] = useState(false);
  const picker = useOnDemand(rangePicker, isWanted);
  const button = useRef<HTMLButtonElement>(null);
  const trigger = (
    <Button
      ref={button}
      aria-haspopup="dialog"
      className="tnum"
      onPointerEnter={rangePicker.preload}
      onClick={() => {
        rangePicker.request();
        setWanted(true);
      }}
    >
      <span className="sr-only">{t('range')} </span>
      {/* The times render only once the metrics have loaded, and so never on the server, which lacks the time zone. */}
      {state.to === null
        ? t('last', { span: t(`ranges.${state.range}`) })
        : metrics
          ? periodText(shownRange(state))
          : '…'}
      <ChevronDown aria-hidden size={14} />
    </Button>
  );
  const follow = () => {
    button.current?.focus();
    state.setRange(state.range);
  };
  return (
    <>
      {(state.to ?? state.at) !== null && <Button onClick={follow}>{t('follow')}</Button>}
      {isWanted && picker !== null ? (
        <picker.RangePicker trigger={trigger} state={state} hasLongHistory={metrics?.longHistory === true} />
      ) : (
        trigger
      )}
    </>
  );
}

function ChartActions({ cluster, state, metrics, onWhatChanged }: ToolbarProps) {
  const t = useTranslations('metrics');
  const load = useTranslations('load');
  // Null until the first use, when the picker's code loads.
  const [isAdding, setAdding] = useState<boolean | null>(null);
  const zoomBy = (factor: number) => state.zoomBy(factor, metrics ? drawnRange(metrics) : shownRange(state));
  return (
    <>
      <Button icon={Plus} onClick={() => setAdding(true)}>
        <span className="@max-5xl:sr-only">{t('keys.add')}</span>
      </Button>
      {isAdding !== null && (
        <KeyPicker cluster={cluster} state={state} open={isAdding} onClose={() => setAdding(false)} />
      )}
      <Menu align="end" trigger={<IconButton tone="default" icon={Ellipsis} label={t('more')} />}>
        <MenuItem icon={Users} onSelect={state.showCauses}>
          {load('title')}
        </MenuItem>
        <MenuItem icon={GitCompareArrows} onSelect={onWhatChanged}>
          {t('changed.title')}
        </MenuItem>
        <MenuSeparator />
        <MenuItem icon={ZoomIn} onSelect={() => zoomBy(0.5)}>
          {t('zoom.in')}
        </MenuItem>
        <MenuItem icon={ZoomOut} onSelect={() => zoomBy(2)}>
          {t('zoom.out')}
        </MenuItem>
        {state.from !== null && (
          <MenuItem icon={Undo2} onSelect={state.resetZoom}>
            {t('zoom.reset')}
          </MenuItem>
        )}
      </Menu>
    </>
  );
}
