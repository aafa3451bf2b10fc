'use client';

import { useMemo } from 'react';
import { usePlotArea, useXAxisScale, useYAxisScale, useYAxisTicks } from 'recharts';
import { useCursor, type CursorStore } from './cursor';
import { lineKey, lonePoints, nearestIndex, type ChartRow, type MemberLineStyle } from './chart-data';

/**
 * Chart decorations, drawn with recharts' scales. Its own grid, reference lines and tooltip would be an eighth of the
 * page's code, and its tooltip can sync with other charts only by redrawing each of them.
 */

export interface ChartBackdropProps {
  /** The times of the marks within the range. */
  readonly marks: readonly number[];
  readonly held: number | null;
}

/** Drawn behind the lines: the horizontal grid, the marks on the time axis and the pinned time. */
export function ChartBackdrop({ marks, held }: ChartBackdropProps) {
  const area = usePlotArea();
  const xOf = useXAxisScale();
  const ticks = useYAxisTicks();
  if (area === undefined || xOf === undefined) return null;
  return (
    <g>
      {ticks?.map(({ value, coordinate }) => (
        <line
          key={String(value)}
          x1={area.x}
          x2={area.x + area.width}
          y1={coordinate}
          y2={coordinate}
          stroke="var(--line)"
        />
      ))}
      {marks.map((at) => (
        <TimeLine key={at} x={xOf(at)} stroke="var(--warn)" dash="3 3" />
      ))}
      {held !== null && <TimeLine x={xOf(held)} stroke="var(--accent-text)" />}
    </g>
  );
}

export interface ChartCursorProps {
  readonly cursor: CursorStore;
  readonly rows: readonly ChartRow[];
  readonly lines: number;
  readonly styles: readonly MemberLineStyle[];
}

/** Draws the cursor, which all charts share, and the points under it. Their values appear in the chart headings. */
export function ChartCursor({ cursor, rows, lines, styles }: ChartCursorProps) {
  const at = useCursor(cursor);
  const xOf = useXAxisScale();
  const yOf = useYAxisScale();
  const times = useMemo(() => rows.map(({ t }) => t), [rows]);
  const row = at === null ? undefined : rows[nearestIndex(times, at) ?? -1];
  if (row === undefined || xOf === undefined || yOf === undefined) return null;
  const x = xOf(row.t);
  return (
    <g>
      <TimeLine x={x} stroke="var(--ink-3)" />
      {styles.flatMap((style, index) =>
        Array.from({ length: lines }, (_, line) => {
          const key = lineKey(line, index);
          const value = row[key];
          if (typeof value !== 'number') return null;
          return <circle key={key} cx={x} cy={yOf(value)} r={2.5} fill={style.color} />;
        }),
      )}
    </g>
  );
}

export type LonePointsProps = Omit<ChartCursorProps, 'cursor'>;

/** Draws the points that no line connects. An idle member has requests in only a few intervals. */
export function LonePoints({ rows, lines, styles }: LonePointsProps) {
  const xOf = useXAxisScale();
  const yOf = useYAxisScale();
  const points = useMemo(
    () =>
      styles.flatMap(({ color }, index) =>
        Array.from({ length: lines }, (_, line) => lineKey(line, index)).flatMap((key) =>
          lonePoints(rows, key).map((point) => ({ ...point, key, color })),
        ),
      ),
    [rows, lines, styles],
  );
  if (xOf === undefined || yOf === undefined) return null;
  return (
    <g>
      {points.map(({ t, value, key, color }) => (
        <circle key={`${key} ${t}`} cx={xOf(t)} cy={yOf(value)} r={1.25} fill={color} />
      ))}
    </g>
  );
}

interface TimeLineProps {
  /** Undefined if the time is outside the axis. */
  readonly x: number | undefined;
  readonly stroke: string;
  readonly dash?: string;
}

function TimeLine({ x, stroke, dash }: TimeLineProps) {
  const area = usePlotArea();
  if (area === undefined || x === undefined || x < area.x || x > area.x + area.width) return null;
  return <line x1={x} x2={x} y1={area.y} y2={area.y + area.height} stroke={stroke} strokeDasharray={dash} />;
}
