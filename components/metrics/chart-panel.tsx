'use client';

import { Maximize2 } from 'lucide-react';
import { useDeferredValue, useRef, type ReactNode } from 'react';
import { useTranslations } from 'use-intl';
import { IconButton } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { Dialog } from '@/components/ui/dialog';
import { useDisplay } from '@/components/ui/display';
import { Hint } from '@/components/ui/hint';
import { VisibleText } from '@/components/ui/visible-text';
import { type Figure, type PlotLine, type Unit } from './chart-data';
import type { ChartView } from './chart-view';
import { mainHeight } from './charts-skeleton';
import { Plot } from './plot';
import { StatisticsTable } from './statistics-table';
import { axisOf, valueText } from './value-axis';
import { ZoomControls } from './zoom-controls';

export interface ChartPanelProps {
  /** Identifies the enlarged chart in the URL. */
  readonly id: string;
  readonly title: string;
  /** How to read the chart, where its values come from, and the period of a point. */
  readonly notes: readonly (string | false)[];
  readonly view: ChartView;
  readonly times: readonly number[];
  readonly lines: readonly PlotLine[];
  readonly unit: Unit;
  readonly figure: Figure;
  /** The figure in the heading is the sum of the lines, and not the highest. */
  readonly isSummed?: boolean;
  /** Makes this the wide chart, with these controls in place of its figure. */
  readonly tabs?: ReactNode;
  readonly actions?: ReactNode;
  /** A row between the title and the chart. */
  readonly controls?: ReactNode;
  /** Replaces the chart if there is nothing to draw. */
  readonly empty?: ReactNode;
}

/** One chart with its name and its figure. It can be enlarged. */
export function ChartPanel(props: ChartPanelProps) {
  const { id, title, view, lines, unit, isSummed = false, tabs, actions, controls } = props;
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const { state } = view;
  const large = useRef<HTMLDivElement>(null);
  const isMain = tabs !== undefined;
  const notes = props.notes.filter(Boolean);
  const axis = axisOf(lines, unit);
  const counted = lines.filter(({ isSecond }) => isSecond !== true);
  const { value, reporting } = props.figure;
  return (
    <section
      className={cx(
        'flex min-w-0 flex-col rounded-base border border-line bg-surface',
        isMain ? mainHeight : 'min-h-48',
      )}
    >
      <header className={cx('flex items-start pr-1 pl-3', isMain ? 'pt-2' : 'pt-1')}>
        <div className="flex min-h-7 min-w-0 grow flex-wrap items-center gap-x-2">
          <div className="flex items-center">
            <h3 className="text-sm wrap-anywhere">
              <VisibleText text={isMain ? t('groups.latency') : title} />
            </h3>
            <Hint
              about={title}
              text={[...notes, t(isSummed ? 'figure.sum' : 'figure.most'), t('figure.when')].join('\n')}
            />
          </div>
          {tabs ??
            (value !== null && (
              <p className="tnum ml-auto whitespace-nowrap">
                {isSummed && reporting < lines.length && (
                  <span className="mr-2 border-r border-line-strong pr-2 text-xs text-warn-text">
                    {t('summary.partial', { reporting, count: lines.length })}
                  </span>
                )}
                <PresentMark view={view} />
                {isSummed && counted.length > 1 && <span className="text-xs text-ink-2">{t('total')} </span>}
                {valueText(value, { unit }, locale)}
              </p>
            ))}
        </div>
        <IconButton
          icon={Maximize2}
          label={t('enlarge')}
          className="*:size-3"
          onClick={() => state.enlarge(id)}
        />
        {actions}
      </header>
      <div className="px-3">{controls}</div>
      <div className="relative min-h-28 grow">
        <PanelPlot {...props} />
      </div>
      <Dialog
        size="wide"
        open={state.chart === id}
        onOpenChange={() => state.enlarge(null)}
        title={<VisibleText text={title} />}
        description={notes.join(' · ')}
        initialFocus={large}
      >
        <div className="flex flex-wrap items-center gap-2">
          {controls}
          <ZoomControls state={state} range={view.range} />
        </div>
        <div ref={large} tabIndex={-1} className="relative my-2 h-[42vh] min-h-44 outline-none">
          <PanelPlot {...props} isEnlarged />
        </div>
        <StatisticsTable lines={lines} axis={axis} />
      </Dialog>
    </section>
  );
}

/** Labels a figure as current if the chart below it shows a past range. */
export function PresentMark({ view: { state, held } }: Pick<ChartPanelProps, 'view'>) {
  const t = useTranslations('metrics.figure');
  return state.to !== null && held === null && <span className="text-xs text-ink-2">{t('now')} </span>;
}

function PanelPlot({
  id,
  view,
  empty,
  tabs,
  isEnlarged = false,
  ...chart
}: ChartPanelProps & { isEnlarged?: boolean }) {
  const { state, range, events } = view;
  // Defers the lines, so that the headings with the current figures paint first. The lines take several times as long.
  const isDrawn = useDeferredValue(true, isEnlarged);
  if (empty !== undefined)
    return (
      <div className="absolute inset-0 flex items-center justify-center px-4 text-center text-ink-2">
        {empty}
      </div>
    );
  if (!isDrawn) return null;
  const isLarge = isEnlarged || tabs !== undefined;
  return (
    <Plot
      {...chart}
      {...view}
      isLarge={isLarge}
      marks={events}
      events={isLarge ? events : undefined}
      selected={state.selected}
      onPin={(at) => state.setAt(at, id)}
      // In an enlarged chart, dragging zooms instead of selecting, because the dialog would cover the causes panel.
      onSelect={isEnlarged ? state.zoomBetween : (one, other) => state.select(one, other, range.to, id)}
    />
  );
}
