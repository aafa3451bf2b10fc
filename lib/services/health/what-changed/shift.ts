import { median } from '@/lib/base/median';
import type { ComparedMetric } from './figures';

/** Measures how far a series moved from its own baseline. A single outlier in either period does not count. Pure. */

export type Point = readonly [at: number, value: number];

export interface Shift {
  readonly before: number;
  readonly after: number;
  readonly at: number;
  /** Comparable between figures: about the logarithm of the factor. */
  readonly score: number;
}

export const baselinePointsMin = 3;
/** The usual values exclude this share at each end, so that an earlier incident does not hide this one. */
const tailShare = 0.1;
/** A value must be this many times as far from the median as the usual values are. */
const bandFactor = 2;
const factorMin = { level: 1.5, other: 2 };
/** A steady level has moved if it changed by this share, and by this many times its usual range. */
const steady = { share: 0.02, ranges: 4 };
/** Loads vary far more than sizes do, and a rare event says more than its rate. */
const weights = { level: 3, events: 1, mean: 1, rate: 1, unknown: 1 };

/** Returns the median of each three successive points. Of only two, the one nearer to `usual` remains. */
function smoothed(points: readonly Point[], usual: number): number[] {
  const values = points.map(([, value]) => value);
  if (values.length >= 3) return values.slice(2).map((_, index) => median(values.slice(index, index + 3))!);
  return values.sort((left, right) => Math.abs(left - usual) - Math.abs(right - usual)).slice(0, 1);
}

const spanOf = (points: readonly Point[]): number => points.at(-1)![0] - points[0]![0];

function shiftOfEvents(baseline: readonly Point[], range: readonly Point[], floor: number): Shift | null {
  const mean = (points: readonly Point[]) =>
    points.reduce((sum, [, value]) => sum + value, 0) / points.length;
  const before = mean(baseline);
  const after = Math.max(...range.map(([, value]) => value));
  const usual = Math.max(...baseline.map(([, value]) => value));
  if (after <= usual * bandFactor && mean(range) <= Math.max(before * 2 * bandFactor, usual / 2)) return null;
  const [at] = range.find(([, value]) => value > before)!;
  return { before, after, at, score: Math.min(3, Math.log((after + floor) / (before + floor))) };
}

/** Both lists are in time order. Returns null if the series stayed within its usual values. */
export function shiftOf(
  baseline: readonly Point[],
  range: readonly Point[],
  { mode, floor }: Pick<ComparedMetric, 'mode' | 'floor'>,
): Shift | null {
  if (mode === 'events') return shiftOfEvents(baseline, range, floor);
  const before = median(baseline.map(([, value]) => value))!;
  const usual = smoothed(baseline, before).sort((left, right) => left - right);
  const tail = Math.floor(usual.length * tailShare);
  const low = Math.min(before, usual[tail]!);
  const high = Math.max(before, usual.at(-1 - tail)!);
  // A level that drifts moves further in a longer time.
  const drift = (high - low) * steady.ranges * Math.max(1, spanOf(range) / Math.max(1, spanOf(baseline)));
  const factorOf = (value: number) => (Math.abs(value) + floor) / (Math.abs(before) + floor);
  const scoreOf = (value: number) => Math.abs(Math.log(factorOf(value))) * weights[mode];
  const hasMoved = (value: number): boolean => {
    const distance = Math.abs(value - before);
    if (distance < floor || distance <= (value > before ? high - before : before - low) * bandFactor)
      return false;
    if (Math.max(factorOf(value), 1 / factorOf(value)) >= factorMin[mode === 'level' ? 'level' : 'other'])
      return true;
    return mode === 'level' && distance >= drift && distance >= Math.abs(before) * steady.share;
  };
  const lasting = smoothed(range, before);
  const moved = lasting.filter(hasMoved);
  if (moved.length === 0) return null;
  const after = moved.reduce((most, value) => (scoreOf(value) > scoreOf(most) ? value : most));
  const isAlike = (value: number) => value > before === after > before && hasMoved(value);
  const [at] = range.slice(lasting.findIndex(isAlike)).find(([, value]) => isAlike(value))!;
  return { before, after, at, score: scoreOf(after) };
}
