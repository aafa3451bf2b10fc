'use client';

import { Area, ComposedChart, Line, XAxis, YAxis } from 'recharts';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import type { TimelineEntry } from '@/lib/api/timeline';
import {
  bandKey,
  chartRows,
  lineKey,
  markTimes,
  type PlotLine,
  type TimeRange,
  type Unit,
} from './chart-data';
import { ChartBackdrop, ChartCursor, LonePoints, type Drawing } from './chart-overlay';
import { EventMarks } from './event-marks';
import { PlotGestures, type PlotActions } from './plot-gestures';
import { PlotTooltip } from './plot-tooltip';
import type { StallBand } from './stalls';
import { axisLabel, axisOf } from './value-axis';

export interface PlotProps extends PlotActions {
  readonly title: string;
  readonly range: TimeRange;
  readonly times: readonly number[];
  readonly lines: readonly PlotLine[];
  readonly unit: Unit;
  /** Drawn as dashed lines. */
  readonly marks: readonly { readonly at: number }[];
  /** Named above the chart. */
  readonly events?: readonly TimelineEntry[] | undefined;
  readonly stalls?: readonly StallBand[];
  readonly held?: number | null;
  readonly selected?: TimeRange | null;
  readonly isLarge?: boolean;
}

const characterPx = 6.5;
const plain = { type: 'linear', activeDot: false, connectNulls: false, isAnimationActive: false } as const;

/** Draws lines over time, and fills its positioned parent. */
export function Plot(props: PlotProps) {
  const { title, range, times, lines, unit, marks, events, cursor, onPin } = props;
  const { stalls = [], held = null, selected = null, isLarge = false } = props;
  const t = useTranslations('metrics');
  const { locale } = useDisplay();
  const rows = chartRows(times, lines).filter((row) => row.t >= range.from && row.t <= range.to);
  const axis = axisOf(lines, unit, isLarge ? 5 : 3);
  const characters = Math.max(5, ...axis.ticks.map((tick) => axisLabel(tick, axis, locale).length));
  const margin = {
    top: events === undefined ? 8 : 24,
    right: 14,
    bottom: 24,
    left: 14 + characters * characterPx,
  };
  const drawing: Drawing = { range, rows, lines, axis, stalls };
  return (
    <>
      <PlotGestures
        {...props}
        times={rows.map((row) => row.t)}
        margin={margin}
        tooltip={<PlotTooltip {...drawing} cursor={cursor} />}
      >
        <ComposedChart
          responsive
          accessibilityLayer={false}
          role="application"
          tabIndex={0}
          aria-label={t('chartLabel', { title })}
          style={{ width: '100%', height: '100%', cursor: 'crosshair' }}
          data={rows}
          margin={margin}
        >
          <ChartBackdrop
            {...drawing}
            marks={markTimes(marks, range.from, range.to)}
            held={held}
            selected={selected}
            isLarge={isLarge}
          />
          <XAxis hide dataKey="t" type="number" domain={[range.from, range.to]} />
          <YAxis hide domain={[axis.ticks[0]!, axis.ticks.at(-1)!]} />
          {lines.map(
            ({ band, isFilled, color }, index) =>
              (band !== undefined || isFilled === true) && (
                <Area
                  {...plain}
                  key={bandKey(index)}

                  dataKey={band === undefined ? lineKey(index) : bandKey(index)}
                  stroke="none"
                  fill={color}
                  fillOpacity={band === undefined ? 0.09 : 0.14}
                />
              ),
          )}
          {lines.map(({ color, dash }, index) => (
            <Line
              {...plain}
              key={lineKey(index)}

              dataKey={lineKey(index)}
              stroke={color}
              strokeWidth={1.5}
              strokeLinejoin="round"
              strokeDasharray={dash}
              dot={false}
            />
          ))}
          <LonePoints {...drawing} />
          <ChartCursor {...drawing} cursor={cursor} />
        </ComposedChart>
      </PlotGestures>
      {events && <EventMarks events={events} range={range} margin={margin} isLarge={isLarge} onPin={onPin} />}
    </>
  );
}
