'use client';

import { useChartWidth, usePlotArea } from 'recharts';
import { useDisplay } from '@/components/ui/display';
import { zoneOffsetMs } from '@/lib/base/format';
import { useCursor, type CursorStore } from './cursor';
import {
  lineKey,
  lonePoints,
  pointIndex,
  tickLabel,
  timeTicks,
  type ChartRow,
  type PlotLine,
  type TimeRange,
  type Unit,
} from './chart-data';
import { axisLabel, type ValueAxis } from './value-axis';

/**
 * Everything on a chart but its lines. The grid, reference lines and tooltip of recharts would be an eighth of the
 * page's code, and its tooltip can sync with other charts only by redrawing each of them.
 */

export interface Drawing {
  readonly range: TimeRange;
  readonly rows: readonly ChartRow[];
  readonly lines: readonly PlotLine[];
  /** One per unit: the first on the left, a second on the right. */
  readonly axes: readonly ValueAxis[];
}

/** The room for one label of the time axis, and half the width of the longest. */
const tickWidthPx = 64;
const halfLabelPx = 24;

/** Returns null until the chart has a size. */
function useScales({ range, axes }: Drawing) {
  const area = usePlotArea();
  if (area === undefined) return null;
  const xOf = (at: number) => area.x + ((at - range.from) / (range.to - range.from)) * area.width;
  const yOf = (value: number, unit: Unit) => {
    const { ticks } = axes.find((axis) => axis.unit === unit)!;
    return area.y + area.height * (1 - (value - ticks[0]!) / (ticks.at(-1)! - ticks[0]!));
  };
  const timeLine = (at: number | null, stroke: string, dash?: string) =>
    at !== null &&
    at >= range.from &&
    at <= range.to && (
      <line
        x1={xOf(at)}
        x2={xOf(at)}
        y1={area.y}
        y2={area.y + area.height}
        stroke={stroke}
        strokeDasharray={dash}
      />
    );
  return { area, xOf, yOf, timeLine };
}

/** Drawn behind the lines: the axes, the grid, the marks and the pinned time. */
export function ChartBackdrop(
  props: Drawing & { readonly marks: readonly number[]; readonly held: number | null },
) {
  const { range, axes, lines, marks, held } = props;
  const { locale, zone } = useDisplay();
  const scales = useScales(props);
  const width = useChartWidth() ?? 0;
  if (scales === null) return null;
  const { area, xOf, yOf, timeLine } = scales;
  const [left, right] = [area.x, area.x + area.width];
  const ticksMax = Math.max(2, area.width / tickWidthPx);
  const ticks = timeTicks(range.from, range.to, ticksMax, zoneOffsetMs(range.to, zone));
  return (
    <g aria-hidden className="tnum" fontSize={11} fill="var(--ink-3)">
      {axes.map((axis, side) =>
        axis.ticks.map((value) => {
          const y = yOf(value, axis.unit);
          const stroke = value === 0 ? 'var(--line-strong)' : 'var(--line)';
          return (
            <g key={`${side} ${value}`}>
              {side === 0 && (
                <line x1={left} x2={right} y1={y} y2={y} stroke={stroke} shapeRendering="crispEdges" />
              )}
              <text
                x={side === 0 ? left - 6 : right + 6}
                y={y + 4}
                textAnchor={side === 0 ? 'end' : 'start'}
                fill={side === 0 ? undefined : lines.find(({ unit }) => unit === axis.unit)?.color}
              >
                {axisLabel(value, axis, locale)}
              </text>
            </g>
          );
        }),
      )}
      {ticks
        .filter((at) => xOf(at) + halfLabelPx <= width)
        .map((at) => (
          <text key={at} x={xOf(at)} y={area.y + area.height + 16} textAnchor="middle">
            {tickLabel(at, ticks, locale, zone)}
          </text>
        ))}
      {marks.map((at) => (
        <g key={at}>{timeLine(at, 'var(--warn)', '3 3')}</g>
      ))}
      {timeLine(held, 'var(--accent-text)')}
    </g>
  );
}

/** Draws the crosshair, which all charts share, and the points nearest to it. The legend has their values. */
export function ChartCursor(props: Drawing & { readonly cursor: CursorStore }) {
  const { cursor, rows, lines } = props;
  const at = useCursor(cursor);
  const scales = useScales(props);
  if (at === null || scales === null) return null;
  const times = rows.map(({ t }) => t);
  const row = rows[pointIndex(times, at) ?? -1];
  return (
    <g>
      {scales.timeLine(at, 'var(--ink-3)')}
      {lines.map(({ color, unit }, index) => {
        const value = row?.[lineKey(index)];
        if (row === undefined || typeof value !== 'number') return null;
        return <circle key={index} cx={scales.xOf(row.t)} cy={scales.yOf(value, unit)} r={3} fill={color} />;
      })}
    </g>
  );
}

/** Draws the points that no line connects. An idle member has requests in only a few intervals. */
export function LonePoints(props: Drawing) {
  const scales = useScales(props);
  if (scales === null) return null;
  return (
    <g>
      {props.lines.flatMap(({ color, unit }, index) =>
        lonePoints(props.rows, lineKey(index)).map(({ t, value }) => (
          <circle
            key={`${index} ${t}`}
            cx={scales.xOf(t)}
            cy={scales.yOf(value, unit)}
            r={1.75}
            fill={color}
          />
        )),
      )}
    </g>
  );
}
