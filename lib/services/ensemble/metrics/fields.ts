import {
  counterNames,
  findingNames,
  findings,
  gaugeNames,
  gauges,
  spanNames,
  spans,
  type CounterName,
  type FindingName,
  type GaugeName,
  type OwnCounterName,
} from '@/lib/api/measures';
import { summarizeReadings } from './findings';
import type { ProbeFindings } from './probe-findings';
import { isShared, type ProbeReading } from '@/lib/services/core/probes/readings/reading';
import { minuteMs } from '@/lib/base/duration';

/**
 * Values by field. Unreported fields are absent. Counters are raw values, never rates. `countedAt` is when they were
 * read, in epoch milliseconds. Rates must use it, because a row's own time is rounded. Counters do not continue across
 * `switchedAt`, when another member may have begun to answer at the address.
 */
export type Sample = Partial<
  Record<LevelName | CounterName | OwnCounterName | 'countedAt' | 'switchedAt', number>
>;

/** A metric with an instantaneous value, as opposed to a counter. */
export type LevelName = GaugeName | FindingName;
const levels = { ...gauges, ...findings };
export const levelNames: readonly LevelName[] = [...gaugeNames, ...findingNames];
const readNames = [...gaugeNames, ...counterNames, 'ownConnections', 'ownRequests'] as const;
/** All members of an ensemble report the same. */
const commonNames = ['znodes', 'ephemerals', 'dataBytes'] as const;

export interface SampleRow {
  /** The scheduled time of the sampling round in epoch milliseconds, so that rows are evenly spaced. */
  readonly at: number;
  readonly member: string;
  readonly sample: Sample;
}

/**
 * Builds a sample from the newest reading and the readings since the last sample. A member that is down gets at most
 * its probe time, which leaves a gap in the charts.
 */
export function sampleOf(
  reading: ProbeReading,
  trail: readonly ProbeReading[],
  since: number,
  timed: ProbeFindings = {},
): Sample | null {
  const found = summarizeReadings(trail, since);
  if (!reading.up) return found.probeMs === undefined ? null : { probeMs: found.probeMs };
  if (readNames.every((field) => reading[field] === null))
    return Object.keys(timed).length > 0 ? timed : null;
  const sample: Sample = {};
  for (const field of isShared(reading) ? commonNames : readNames) {
    const value = reading[field];
    if (value !== null) sample[field] = value;
  }
  if (isShared(reading)) return Object.assign(sample, found, timed);
  if (typeof reading.switchedAt === 'number') sample.switchedAt = reading.switchedAt;
  // While the console opens its sessions, an estimate would look like clients that leave.
  if (reading.ownRequests !== null && reading.ownConnections === null) delete sample.connections;
  return Object.assign(sample, found, timed, { countedAt: reading.countedAt ?? reading.at });
}

/** The latency metrics that include the opening of the console's sessions, which is a write. */
const writeSpans = spanNames.filter((name) => name !== 'read');

/** Removes the values in which the opening of the probe's first sessions would appear as write latency. */
export function withoutSetUp(
  sample: Sample,
  { isBefore, follows }: { isBefore: boolean; follows: boolean },
): Sample {
  for (const name of writeSpans) {
    if (isBefore) delete sample[spans[name].sum];
    if (isBefore || follows) delete sample[`${name}Worst`];
  }
  return sample;
}

/** Merges several values of a metric. Returns null for an empty list. */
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

/** Merges one member's rows, given in time order. Gauges are aggregated, and counters keep their last value. */
export function mergeRows(rows: readonly SampleRow[]): Sample {
  const merged: Sample = {};
  for (const field of levelNames) {
    const values: number[] = [];
    for (const { sample } of rows) {
      const value = sample[field];
      if (value !== undefined) values.push(value);
    }
    const value = merge(field, values);
    if (value !== null) merged[field] = value;
  }
  for (const field of [...counterNames, 'ownRequests', 'countedAt', 'switchedAt'] as const) {
    const last = rows.findLast((row) => row.sample[field] !== undefined)?.sample[field];
    if (last !== undefined) merged[field] = last;
  }
  // A sum and its count must come from the same reading. `withoutSetUp` leaves rows that have only the count.
  for (const name of writeSpans) {
    const { sum, count } = spans[name];
    const paired = rows.findLast((row) => row.sample[sum] !== undefined)?.sample[count];
    if (paired !== undefined) merged[count] = paired;
  }
  return merged;
}

/** Merges rows, given in time order, to one per member and interval, dated at the interval's start. */
export function mergeEvery(rows: readonly SampleRow[], everyMs: number): SampleRow[] {
  const groups = Map.groupBy(rows, (row) => `${Math.floor(row.at / everyMs)} ${row.member}`);
  return [...groups.values()].map((group) => {
    const { at, member } = group[0]!;
    return { at: Math.floor(at / everyMs) * everyMs, member, sample: mergeRows(group) };
  });
}

export function mergeMinutes(rows: readonly SampleRow[]): SampleRow[] {
  return mergeEvery(rows, minuteMs);
}
