'use client';

import { useChartWidth, usePlotArea } from 'recharts';
import { useTranslations } from 'use-intl';
import { useDisplay } from '@/components/ui/display';
import { useStore } from '@/components/ui/use-store';
import { zoneOffsetMs } from '@/lib/base/format';
import {
  lineKey,
  lonePoints,
  pointIndex,
  tickLabel,
  timeTicks,
  type ChartRow,
  type PlotLine,
  type TimeRange,
} from './chart-data';
import type { CursorStore } from './chart-view';
import type { StallBand } from './stalls';
import { axisLabel, type ValueAxis } from './value-axis';

/**
 * Everything on a chart but its lines. The grid, reference lines and tooltip of recharts would be an eighth of the
 * page's code, and its tooltip can sync with other charts only by redrawing each of them.
 */

export interface Drawing {
  readonly range: TimeRange;
  readonly rows: readonly ChartRow[];
  readonly lines: readonly PlotLine[];
  readonly axis: ValueAxis;
  readonly stalls: readonly StallBand[];
}

/** The room for one label of the time axis, and half the width of the longest. */
const tickWidthPx = { small: 60, large: 88 };
const halfLabelPx = 24;

/** Returns null until the chart has a size. */
function useScales({ range, axis: { ticks } }: Drawing) {
  const area = usePlotArea();
  if (area === undefined) return null;
  const xOf = (at: number) => area.x + ((at - range.from) / (range.to - range.from)) * area.width;
  const yOf = (value: number) =>
    area.y + area.height * (1 - (value - ticks[0]!) / (ticks.at(-1)! - ticks[0]!));
  // A short span stays visible in a long range.
  const boxOf = ({ from, to }: TimeRange) => {
    const x = xOf(Math.max(from, range.from));
    const end = xOf(Math.min(to, range.to));
    return { x, y: area.y, width: end < x ? 0 : Math.max(3, end - x), height: area.height };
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
  return { area, xOf, yOf, boxOf, timeLine };
}

interface BackdropProps extends Drawing {
  readonly marks: readonly number[];
  readonly held: number | null;
  readonly selected: TimeRange | null;
  readonly isLarge: boolean;
}

/** Drawn behind the lines: the axes, the grid, the stalls, the marks and the selection. */
export function ChartBackdrop(props: BackdropProps) {
  const { range, axis, stalls, marks, held, selected, isLarge } = props;
  const t = useTranslations('metrics.stall');
  const { locale, zone } = useDisplay();
  const scales = useScales(props);
  const width = useChartWidth() ?? 0;
  if (scales === null) return null;
  const { area, xOf, yOf, boxOf, timeLine } = scales;
  const left = area.x;
  const right = area.x + area.width;
  const labelPx = (index: number) => (stalls[index]!.outage === undefined ? 32 : 64);
  const ticksMax = Math.max(isLarge ? 4 : 2, area.width / tickWidthPx[isLarge ? 'large' : 'small']);
  const ticks = timeTicks(range.from, range.to, ticksMax, zoneOffsetMs(range.to, zone));
  return (
    <g aria-hidden className="tnum" fontSize={11} fill="var(--ink-3)">
      {axis.ticks.map((value) => {
        const y = yOf(value);
        const stroke = value === 0 ? 'var(--line-strong)' : 'var(--line)';
        return (
          <g key={value}>
            <line x1={left} x2={right} y1={y} y2={y} stroke={stroke} shapeRendering="crispEdges" />
            <text x={left - 6} y={y + 4} textAnchor="end">
              {axisLabel(value, axis, locale)}
            </text>
          </g>
        );
      })}
      {stalls.map(boxOf).map((box, index, all) => (
        <g key={index} fill={stalls[index]!.outage === 'noneAnswers' ? 'var(--ink-3)' : 'var(--danger-text)'}>
          <rect {...box} fillOpacity={0.1} />
          <rect {...box} height={2} />
          {isLarge && box.width > 0 && (all[index + 1]?.x ?? Infinity) - box.x > labelPx(index) && (
            <text x={Math.min(box.x + 4, right - labelPx(index))} y={box.y + 15}>
              {t(stalls[index]!.outage ?? 'label')}
            </text>
          )}
        </g>
      ))}
      {selected && (
        <rect
          {...boxOf(selected)}
          fill="var(--accent-text)"
          fillOpacity={0.12}
          stroke="var(--accent-text)"
          strokeOpacity={0.5}
        />
      )}
      {ticks
        .filter((at) => xOf(at) + halfLabelPx <= width)
        .map((at) => (
          <text key={at} x={xOf(at)} y={area.y + area.height + 16} textAnchor="middle">
            {tickLabel(at, ticks, locale, zone)}
          </text>
        ))}
      {marks.map((at) => (
        <g key={at}>{timeLine(at, 'var(--control)', '3 3')}</g>
      ))}
      {timeLine(held, 'var(--accent-text)')}
    </g>
  );
}

/** Draws the crosshair, which all charts share, and the points nearest to it. */
export function ChartCursor(props: Drawing & { readonly cursor: CursorStore }) {
  const { cursor, rows, lines } = props;
  const at = useStore(cursor);
  const scales = useScales(props);
  if (at === null || scales === null) return null;
  const times = rows.map(({ t }) => t);
  const row = rows[pointIndex(times, at) ?? -1];
  return (
    <g>
      {scales.timeLine(at, 'var(--ink-3)')}
      {lines.map(({ color }, index) => {
        const value = row?.[lineKey(index)];
        if (row === undefined || typeof value !== 'number') return null;
        return <circle key={index} cx={scales.xOf(row.t)} cy={scales.yOf(value)} r={3} fill={color} />;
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
      {props.lines.flatMap(({ color }, index) =>
        lonePoints(props.rows, lineKey(index)).map(({ t, value }) => (
          <circle key={`${index} ${t}`} cx={scales.xOf(t)} cy={scales.yOf(value)} r={1.75} fill={color} />
        )),
      )}
    </g>
  );
}
