import { pointsMax } from '@/lib/api/metrics';
import { minuteMs } from '@/lib/base/duration';
import { kindOfKey } from './key-kinds';
import { isRestart } from './restarts';
import { gridOf, timesOf } from './series';

/** Turns the values of one mntr key into chart series. */

/** Part of the stored format. `offsetMs` is the time of the reading, relative to its point. */
type Reading = readonly [member: string, value: number, offsetMs: number, uptimeMs: number | null];

/** One round of sampling, with the members that reported the key. */
export interface KeyPoint {
  readonly at: number;
  readonly readings: readonly Reading[];
}

export interface KeySeries {
  readonly times: number[];
  readonly members: { name: string; values: (number | null)[]; rates: (number | null)[] }[];
}

interface KeyWindow {
  readonly from: number;
  readonly to: number;
  /** Points that are further apart get an empty point between them. */
  readonly gapMs: number;
}

/** A member's value, and its increase since the point before. `elapsedMs` is 0 if the increase is unknown. */
interface Step {
  readonly value: number;
  readonly increase: number;
  readonly elapsedMs: number;
}

/** The increase is unknown across a restart, a reset or a gap. */
function stepOf(before: KeyPoint | undefined, after: KeyPoint, member: string): Step | null {
  const [start, end] = [before, after].map((point) => point?.readings.find(([name]) => name === member));
  if (end === undefined) return null;
  const [, value, offsetMs, uptimeMs] = end;
  const alone = { value, increase: 0, elapsedMs: 0 };
  if (before === undefined || start === undefined) return alone;
  const [, valueBefore, offsetBeforeMs, uptimeBeforeMs] = start;
  const elapsedMs = after.at + offsetMs - (before.at + offsetBeforeMs);
  if (elapsedMs <= 0 || value < valueBefore) return alone;
  if (isRestart(uptimeBeforeMs ?? 0, uptimeMs ?? Infinity, elapsedMs)) return alone;
  return { value, increase: value - valueBefore, elapsedMs };
}

function rateOf(steps: readonly Step[]): number | null {
  const sumOf = (field: keyof Step) => steps.reduce((sum, step) => sum + step[field], 0);
  return sumOf('elapsedMs') === 0 ? null : (sumOf('increase') * 1_000) / sumOf('elapsedMs');
}

/** Returns the chart's times, and for each the indexes of the points that it merges. */
function bucketsOf(
  points: readonly KeyPoint[],
  { from, to }: KeyWindow,
): [time: number, indexes: number[]][] {
  const inRange = [...points.keys()].filter((index) => points[index]!.at >= from && points[index]!.at <= to);
  if (inRange.length <= pointsMax) return inRange.map((index) => [points[index]!.at, [index]]);
  const grid = gridOf(points[inRange[0]!]!.at, to, minuteMs);
  const merged = Map.groupBy(inRange, (index) => Math.floor((points[index]!.at - grid.first) / grid.stepMs));
  return timesOf(grid).map((time, bucket) => [time, merged.get(bucket) ?? []]);
}

/** `all` is in time order. Merged points have their highest value and their mean rate. A gauge has no rates. */
export function keySeries(
  key: string,
  all: readonly KeyPoint[],
  members: readonly string[],
  window: KeyWindow,
): KeySeries {
  const points = all.flatMap((point, index): KeyPoint[] => {
    const before = all[index - 1]?.at ?? point.at;
    return point.at - before > window.gapMs ? [{ at: before + minuteMs, readings: [] }, point] : [point];
  });
  const buckets = bucketsOf(points, window);
  const hasRates = kindOfKey(key) !== 'gauge';
  return {
    times: buckets.map(([time]) => time),
    members: members.map((name) => {
      const merged = buckets.map(([, indexes]) =>
        indexes.flatMap((index) => stepOf(points[index - 1], points[index]!, name) ?? []),
      );
      return {
        name,
        values: merged.map((steps) =>
          steps.length === 0 ? null : Math.max(...steps.map(({ value }) => value)),
        ),
        rates: merged.map((steps) => (hasRates ? rateOf(steps) : null)),
      };
    }),
  };
}
