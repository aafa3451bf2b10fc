import type { MetricChange, MetricChangesResponse } from '@/lib/api/metric-changes';
import { minuteMs } from '@/lib/base/duration';
import { median } from '@/lib/base/median';
import type { KeyReading } from '@/lib/services/ensemble/metrics/key-history';
import { isRestart } from '@/lib/services/ensemble/metrics/restarts';
import { figuresOf, nameOf, type ComparedMetric } from './figures';
import { baselinePointsMin, shiftOf, type Point, type Shift } from './shift';

/** Compares every figure of every member with its own baseline, and keeps the few that moved most. Pure. */

export interface MemberReadings {
  readonly member: string;
  /** Each list is in time order. A figure comes from the first list that has it. */
  readonly sources: readonly (readonly KeyReading[])[];
}

interface Range {
  readonly from: number;
  readonly to: number;
}

interface Moved extends Shift {
  readonly figure: ComparedMetric;
  readonly member: string;
  readonly points: readonly Point[];
}

const shownMax = { all: 8, unnamed: 2, znodes: 3 };
/** Keys without a plain name are internal, and mostly follow from the others. */
const unnamedWeight = 0.5;
const pointsMax = 60;
/** Without earlier readings, this share of the range is its baseline. */
const leadingShare = 0.25;

const valueOf = ({ indexes, values }: KeyReading, key: string): number | undefined =>
  values[indexes.get(key) ?? -1];

function levelsOf(readings: readonly KeyReading[], key: string): Point[] {
  return readings.flatMap((reading): Point[] => {
    const value = valueOf(reading, key);
    return value === undefined ? [] : [[reading.at, value]];
  });
}

/** Returns a rate or an average for each interval, except across a restart or reset. */
function intervalsOf(readings: readonly KeyReading[], { key, per, unit, znode }: ComparedMetric): Point[] {
  return readings.slice(1).flatMap((after, index): Point[] => {
    const before = readings[index]!;
    const elapsedMs = after.at - before.at;
    const rise = (name: string) => {
      // The counters of a top-level znode appear with its first use.
      const absent = znode === undefined ? NaN : 0;
      return (valueOf(after, name) ?? absent) - (valueOf(before, name) ?? absent);
    };
    if (isRestart(valueOf(before, 'uptime') ?? 0, valueOf(after, 'uptime') ?? Infinity, elapsedMs)) return [];
    const divisor = per === undefined ? elapsedMs / (unit === 'perMinute' ? minuteMs : 1_000) : rise(per);
    return rise(key) >= 0 && divisor > 0 ? [[after.at, rise(key) / divisor]] : [];
  });
}

/** A key of an unknown type is a counter if it falls only at restarts, and rises in most intervals. */
function resolved(figure: ComparedMetric, readings: readonly KeyReading[]): ComparedMetric {
  if (figure.mode !== 'unknown') return figure;
  const values = levelsOf(readings, figure.key).map(([, value]) => value);
  const steps = values.slice(1).map((value, index) => value - values[index]!);
  const restarts = levelsOf(readings, 'uptime').filter(
    ([, ms], index, all) => ms < (all[index - 1]?.[1] ?? 0),
  );
  const counts =
    steps.filter((step) => step < 0).length <= restarts.length &&
    steps.filter((step) => step > 0).length > steps.length / 2;
  return counts ? { ...figure, mode: 'rate', unit: 'perSecond' } : { ...figure, mode: 'level' };
}

function baselineOf(members: readonly MemberReadings[], { from, to }: Range): Range | null {
  const lists = members
    .flatMap(({ sources }) => sources)
    .filter(({ length }) => length > baselinePointsMin + 1);
  if (lists.length === 0) return null;
  const first = Math.min(...lists.map((list) => list[0]!.at));
  const enough = median(lists.map((list) => list[baselinePointsMin]!.at))!;
  const last = Math.min(to, Math.max(...lists.map((list) => list.at(-1)!.at)));
  const end = enough <= from ? from : Math.max(enough, first + (last - first) * leadingShare);
  return end < last ? { from: first, to: Math.round(end) } : null;
}

/** Keeps the furthest value of each stretch, so that a short change stays visible. */
function thinned(points: readonly Point[], usual: number): [number, number][] {
  const size = Math.ceil(points.length / pointsMax);
  return Array.from({ length: Math.ceil(points.length / size) }, (_, index) => {
    const [at, value] = points
      .slice(index * size, (index + 1) * size)
      .reduce((most, one) => (Math.abs(one[1] - usual) > Math.abs(most[1] - usual) ? one : most));
    return [at, value];
  });
}

function largest(moved: readonly Moved[]): MetricChange[] {
  const weighed = ({ score, figure }: Moved) => score * (figure.name === undefined ? unnamedWeight : 1);
  const sorted = [...moved].sort((left, right) => weighed(right) - weighed(left));
  const groups = [...Map.groupBy(sorted, ({ figure }) => figure.id).values()];
  const taken = { unnamed: 0, znodes: 0 };
  const shown = groups.filter((group) => {
    const { name, znode } = group[0]!.figure;
    const kind = name === undefined ? 'unnamed' : znode === undefined ? null : 'znodes';
    return kind === null || (taken[kind] += 1) <= shownMax[kind];
  });
  return shown.slice(0, shownMax.all).map((group) => {
    const { figure, before, after, at, points } = group[0]!;
    const members = group.flatMap((one) => (one.after > one.before === after > before ? one.member : []));
    const names = { key: `zk_${figure.key}`, name: nameOf(figure), unit: figure.unit };
    return { ...names, members, before, after, at, points: thinned(points, before) };
  });
}

/**
 * The readings must begin with the baseline. `showsZnodes` decides about the figures of top-level znodes. It yields
 * before each figure, so that the caller can pause.
 */
export function* compareMembers(
  members: readonly MemberReadings[],
  range: Range,
  showsZnodes: boolean,
): Generator<void, Omit<MetricChangesResponse, keyof Range>> {
  const baseline = baselineOf(members, range);
  if (baseline === null) return { baseline, compared: 0, hasAllKeys: false, changes: [] };
  const compared = new Set<string>();
  const moved: Moved[] = [];
  let hasAllKeys = false;
  for (const { member, sources } of members) {
    const done = new Set<string>();
    for (const readings of sources) {
      const layouts = new Set(readings.map(({ indexes }) => indexes));
      for (const listed of figuresOf(new Set([...layouts].flatMap((indexes) => [...indexes.keys()])))) {
        if (done.has(listed.id) || (listed.znode !== undefined && !showsZnodes)) continue;
        yield;
        const figure = resolved(listed, readings);
        const points =
          figure.mode === 'level' ? levelsOf(readings, figure.key) : intervalsOf(readings, figure);
        const before = points.filter(([at]) => at <= baseline.to);
        const after = points.filter(([at]) => at > baseline.to && at <= range.to);
        if (before.length < baselinePointsMin || after.length === 0) continue;
        done.add(figure.id);
        compared.add(figure.id);
        hasAllKeys ||= readings === sources.at(-1);
        const shift = shiftOf(before, after, figure);
        if (shift !== null) moved.push({ ...shift, figure, member, points });
      }
    }
  }
  return { baseline, compared: compared.size, hasAllKeys, changes: largest(moved) };
}
