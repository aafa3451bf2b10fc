'use client';

import { Area, ComposedChart, Line, XAxis, YAxis } from 'recharts';
import { useTranslations } from 'use-intl';
import {
  bandKey,
  chartRows,
  lineKey,
  type PlotLine,
  type TimeRange,
  type Unit,
  type PlotMargin,
} from './chart-data';
import { ChartBackdrop, ChartCursor, LonePoints, type Drawing } from './chart-overlay';
import { PlotGestures, type PlotActions } from './plot-gestures';
import { secondAxis, valueAxis } from './value-axis';

export interface PlotProps extends PlotActions {
  readonly title: string;
  readonly range: TimeRange;
  readonly times: readonly number[];
  readonly lines: readonly PlotLine[];
  /** The times of the dashed lines. */
  readonly marks: readonly number[];
  readonly held: number | null;
  readonly isLarge?: boolean;
  readonly margin?: PlotMargin;
}

const defaultMargin: PlotMargin = { top: 8, right: 12, bottom: 22, left: 54 };
const bytesMargin: PlotMargin = { ...defaultMargin, left: 64 };
const plain = { type: 'linear', activeDot: false, connectNulls: false, isAnimationActive: false } as const;

/** Draws lines over time, and fills its positioned parent. */
export function Plot({ title, range, times, lines, marks, held, isLarge = false, ...rest }: PlotProps) {
  const t = useTranslations('metrics');
  const { margin = lines[0]?.unit === 'bytes' ? bytesMargin : defaultMargin, ...actions } = rest;
  const rows = chartRows(times, lines).filter((row) => row.t >= range.from && row.t <= range.to);
  const valuesIn = (unit: Unit) =>
    lines
      .flatMap((line, index) => (line.unit === unit ? [lineKey(index), bandKey(index)] : []))
      .flatMap((key) => rows.flatMap((row) => row[key] ?? []));
  const [mainUnit = 'number', otherUnit] = new Set(lines.map((line) => line.unit));
  const first = valueAxis(valuesIn(mainUnit), mainUnit, isLarge ? 8 : 4);
  const axes = otherUnit === undefined ? [first] : [first, secondAxis(valuesIn(otherUnit), otherUnit, first)];
  const drawing: Drawing = { range, rows, lines, axes };
  return (
    <PlotGestures range={range} times={rows.map((row) => row.t)} margin={margin} {...actions}>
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
        <ChartBackdrop {...drawing} marks={marks} held={held} />
        <XAxis hide dataKey="t" type="number" domain={[range.from, range.to]} />
        {axes.map(({ unit, ticks }) => (
          <YAxis key={unit} hide yAxisId={unit} domain={[ticks[0]!, ticks.at(-1)!]} />
        ))}
        {lines.map(
          ({ band, isFilled, color, unit }, index) =>
            (band !== undefined || isFilled === true) && (
              <Area
                {...plain}
                key={bandKey(index)}
                yAxisId={unit}
                dataKey={band === undefined ? lineKey(index) : bandKey(index)}
                stroke="none"
                fill={color}
                fillOpacity={band === undefined ? 0.09 : 0.14}
              />
            ),
        )}
        {lines.map(({ color, dash, unit }, index) => (
          <Line
            {...plain}
            key={lineKey(index)}
            yAxisId={unit}
            dataKey={lineKey(index)}
            stroke={color}
            strokeWidth={1.5}
            strokeLinejoin="round"
            strokeDasharray={dash}
            dot={false}
          />
        ))}
        <LonePoints {...drawing} />
        <ChartCursor {...drawing} cursor={actions.cursor} />
      </ComposedChart>
    </PlotGestures>
  );
}
