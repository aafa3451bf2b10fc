import type { MetricsResponse } from '@/lib/api/metrics';
import { median } from '@/lib/base/median';
import { reachOf, type TimeRange, type Values } from '../chart-data';
import { mainValues, type ChartSpec } from '../chart-specs';

type Finding =
  | { readonly kind: 'stall'; readonly members: readonly string[]; readonly ms: number }
  /** `factor` compares the value with the member's median outside the period. Null if that is unknown or unremarkable. */
  | {
      readonly kind: 'peak';
      readonly member: string;
      readonly value: number;
      readonly factor: number | null;
    };

const usualPointsMin = 5;
const factorMin = 2;

/** Returns the stalls in a period, or else the chart's highest point in it. */
export function findingIn(
  { times, members, stepMs }: Pick<MetricsResponse, 'times' | 'members' | 'stepMs'>,
  spec: ChartSpec,
  { from, to }: TimeRange,
): Finding | null {
  const isInside = times
    .map((_, index) => reachOf(times, index, stepMs))
    .map((reach) => reach.to >= from && reach.from <= to);
  const part = (values: Values, inside: boolean) =>
    values.flatMap((value, index) => (isInside[index] === inside ? (value ?? []) : []));
  const stalls = members.map(({ series }) => part(series.stallMs ?? [], true));
  const stalled = members.filter((_, index) => stalls[index]!.length > 0).map(({ name }) => name);
  if (stalled.length > 0) return { kind: 'stall', members: stalled, ms: Math.max(...stalls.flat()) };
  const lines = members.map((member) => mainValues(member, spec));
  const peaks = lines.map((values) => Math.max(...part(values, true)));
  const value = Math.max(...peaks);
  if (value === -Infinity) return null;
  const index = peaks.indexOf(value);
  const others = part(lines[index]!, false);
  // The usual value is this member's median in the rest of the chart.
  const usual = others.length >= usualPointsMin ? median(others) : null;
  const factor = usual && value / usual >= factorMin ? value / usual : null;
  return { kind: 'peak', member: members[index]!.name, value, factor };
}
