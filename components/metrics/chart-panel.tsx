'use client';

import { Maximize2 } from 'lucide-react';
import { useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { VisibleText } from '@/components/ui/visible-text';
import { ChartLegend, LegendTable, type ChartLegendProps } from './chart-legend';
import type { ChartView } from './chart-view';
import { useCursor } from './cursor';
import { CursorTime } from './cursor-time';
import { Plot } from './plot';
import { ZoomControls } from './zoom-controls';

export interface ChartPanelProps extends ChartLegendProps {
  /** Identifies the enlarged chart in the address. */
  readonly id: string;
  readonly title: string;
  /** How to read the chart. */
  readonly note: string;
  /** Where the values come from, and the period of a point. */
  readonly source: string;
  readonly actions?: ReactNode;
  /** A row between the title and the chart. */
  readonly controls?: ReactNode;
  /** Replaces the chart if there is nothing to draw. */
  readonly empty?: ReactNode;
}

/** One chart with its name, its legend and its source. It can be enlarged. */
export function ChartPanel(props: ChartPanelProps) {
  const { id, title, note, source, actions, controls, view } = props;
  const t = useTranslations('metrics');
  const { state } = view;
  const large = useRef<HTMLDivElement>(null);
  return (
    <section className="flex min-w-0 flex-col rounded-base border border-line bg-surface">
      <header className="flex items-start pt-1 pr-1 pl-3">
        <div className="min-w-0 grow pt-1">
          <h3 className="truncate text-sm" title={title}>
            <VisibleText text={title} />
          </h3>
          <p className="flex h-4 justify-between gap-2 text-xs text-ink-3">
            <span className="truncate" title={note}>
              {note}
            </span>
            <ValuesTime view={view} />
          </p>
        </div>
        <IconButton icon={Maximize2} label={t('enlarge')} onClick={() => state.enlarge(id)} />
        {actions}
      </header>
      {controls !== undefined && <div className="px-3 pt-1.5">{controls}</div>}
      <div className="relative mt-1 h-36">
        <PanelPlot {...props} />
      </div>
      <ChartLegend {...props} />
      <p className="mt-auto px-3 pb-1.5 text-xs wrap-anywhere text-ink-3">{source}</p>
      <Dialog
        size="wide"
        open={state.chart === id}
        onOpenChange={() => state.enlarge(null)}
        title={<VisibleText text={title} />}
        description={`${note} · ${source}`}
        initialFocus={large}
      >
        <div className="flex flex-wrap items-center gap-2">
          {controls}
          <span className="ml-auto flex items-center justify-end gap-2 max-sm:w-full">
            <ValuesTime view={view} />
            <ZoomControls state={state} range={view.range} />
          </span>
        </div>
        <div ref={large} tabIndex={-1} className="relative my-2 h-[42vh] min-h-44 outline-none">
          <PanelPlot {...props} isLarge />
        </div>
        <LegendTable {...props} />
      </Dialog>
    </section>
  );
}

function PanelPlot({ title, view, times, members, empty, isLarge }: ChartPanelProps & { isLarge?: boolean }) {
  if (empty !== undefined)
    return <div className="flex h-full items-center justify-center px-4 text-center text-ink-2">{empty}</div>;
  return (
    <Plot
      title={title}
      range={view.range}
      times={times}
      lines={members.flatMap(({ style, lines }) => (view.shown.includes(style.name) ? lines : []))}
      marks={view.marks}
      held={view.held}
      isLarge={isLarge}
      cursor={view.cursor}
      onPin={view.state.setAt}
      onZoom={view.state.zoomBetween}
    />
  );
}

function ValuesTime({ view }: { readonly view: ChartView }) {
  const at = useCursor(view.cursor) ?? view.held;
  return at !== null && <CursorTime at={at} />;
}
