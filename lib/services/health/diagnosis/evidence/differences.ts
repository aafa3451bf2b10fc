import type { GaugeName } from '@/lib/api/measures';
import type { Difference } from '@/lib/api/problems';
import type { MemberTrail } from '@/lib/services/core/probes/readings/not-serving';
import type { Baseline } from './baselines';

/** Finds the metrics that differ greatly from their baselines. Pure. */

/** A change is reported if it reaches both this factor and the minimum below. */
const factor = 1.5;
const minChanges: readonly (readonly [Difference['name'], number])[] = [
  ['connections', 20],
  ['watches', 1_000],
  ['znodes', 1_000],
  ['ephemerals', 100],
  ['dataBytes', 10_000_000],
];

export function figureOf(trails: readonly MemberTrail[], name: GaugeName): number | null {
  const values = trails.flatMap(({ readings }) => readings.at(-1)?.[name] ?? []);
  return values.length === 0 ? null : Math.max(...values);
}

export function differences(trails: readonly MemberTrail[], baselines: readonly Baseline[]): Difference[] {
  return minChanges.flatMap(([name, by]) => {
    const now = figureOf(trails, name);
    if (now === null) return [];
    const before = baselines.flatMap(({ at, figures }) => {
      const value = figures[name];
      return value === undefined ? [] : [{ at, value: Math.round(value) }];
    });
    const differs = before.some(({ value }) => {
      const [low, high] = value < now ? [value, now] : [now, value];
      return high - low >= by && high >= low * factor;
    });
    return differs ? [{ name, now, before }] : [];
  });
}
