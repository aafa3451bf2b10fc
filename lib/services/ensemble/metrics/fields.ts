import { groupBy } from '@/lib/base/group-by';
import {
  counterNames,
  findingNames,
  findings,
  gaugeNames,
  gauges,
  type CounterName,
  type FindingName,
  type GaugeName,
} from '@/lib/api/measures';
import { findingsOf } from './findings';
import type { Reading } from '@/lib/services/core/probes/reading';

/** What is kept of one reading, and how several become one. Pure. */

/**
 * Values by field; a field the member did not tell is absent. Counters are as read, never rates. `countedAt` is when they
 * were read, epoch milliseconds: a row's own time is a round one, and a rate over it would be wrong by the difference.
 */
export type Sample = Partial<Record<LevelName | CounterName | 'countedAt', number>>;

/** What has a value at each time, and is no count. */
export type LevelName = GaugeName | FindingName;
const levels = { ...gauges, ...findings };
export const levelNames: readonly LevelName[] = [...gaugeNames, ...findingNames];
const readNames = [...gaugeNames, ...counterNames];

export interface SampleRow {
  /** Epoch milliseconds: the moment the round of sampling was due, so that rows stand at even distances. */
  readonly at: number;
  readonly member: string;
  readonly sample: Sample;
}

/**
 * What is kept of the newest reading, and of those since the last sample; null of a member that is down: its absence is the
 * gap in the chart.
 */
export function sampleOf(reading: Reading, trail: readonly Reading[], since: number): Sample | null {
  const found = findingsOf(trail, since);
  if (!reading.up) return found.probeMs === undefined ? null : { probeMs: found.probeMs };
  const sample: Sample = {};
  for (const field of readNames) {
    const value = reading[field];
    if (value !== null) sample[field] = value;
  }
  if (Object.keys(sample).length === 0) return null;
  return Object.assign(sample, found, { countedAt: reading.at });
}

/** Several values of a level as one; null of none. */
export function merge(field: LevelName, values: readonly number[]): number | null {
  if (values.length === 0) return null;
  switch (levels[field].merge) {
    case 'least':
      return Math.min(...values);
    case 'most':
      return Math.max(...values);
    case 'average':
      return values.reduce((sum, value) => sum + value, 0) / values.length;
  }
}

/** Rows of one member within a minute (in order of time) as one row: gauges merged, counters as last read. */
export function mergeRows(rows: readonly SampleRow[]): Sample {
  const merged: Sample = {};
  for (const field of levelNames) {
    const values = rows.map((row) => row.sample[field]).filter((value) => value !== undefined);
    const value = merge(field, values);
    if (value !== null) merged[field] = value;
  }
  for (const field of [...counterNames, 'countedAt'] as const) {
    const last = rows.findLast((row) => row.sample[field] !== undefined)?.sample[field];
    if (last !== undefined) merged[field] = last;
  }
  return merged;
}

export const minuteMs = 60_000;

/** Rows of any members (in order of time) as one row a member in so many milliseconds, each at their start. */
export function mergeEvery(rows: readonly SampleRow[], everyMs: number): SampleRow[] {
  const groups = groupBy(rows, (row) => `${Math.floor(row.at / everyMs)} ${row.member}`);
  return [...groups.values()].map((group) => {
    const { at, member } = group[0]!;
    return { at: Math.floor(at / everyMs) * everyMs, member, sample: mergeRows(group) };
  });
}

export function mergeMinutes(rows: readonly SampleRow[]): SampleRow[] {
  return mergeEvery(rows, minuteMs);
}
