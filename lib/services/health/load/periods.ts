import { z } from 'zod';
import { loadGapReason } from '@/lib/api/load';
import { minuteMs } from '@/lib/base/duration';

/** Summaries of the load in a period, and how they add up. An entry never counts more than really happened. Pure. */

const entry = z.object({
  /** A client's address, or the name of a top-level znode. */
  name: z.string(),
  count: z.number(),
  /** For a znode: the part of `count` that are writes. */
  writes: z.number().optional(),
  /** For a client: the ids and counts of its busiest sessions, the most first. */
  sessions: z.array(z.tuple([z.string(), z.number()])).optional(),
});
export type LoadEntry = z.infer<typeof entry>;

/** The stored format. */
export const loadSummary = z.object({
  isBusy: z.boolean(),
  /** The part of the period that has figures. */
  knownMs: z.number(),
  total: z.number(),
  /** The part of `total` that has a name, including the names that were too small to keep. */
  named: z.number(),
  /** The console's requests, which are not in `total`. */
  own: z.number(),
  entries: z.array(entry),
  gaps: z.array(z.tuple([z.string(), loadGapReason])),
  /** The calm time before a spike, with its part of `total` and `own`. */
  calm: z.object({ until: z.number(), total: z.number(), own: z.number() }).optional(),
});

export interface TimeRange {
  readonly from: number;
  readonly to: number;
}

export type LoadPeriod = z.infer<typeof loadSummary> & TimeRange;
export type MemberGap = LoadPeriod['gaps'][number];

export const entriesMax = 10;

export const sumOf = <Item>(items: readonly Item[], valueOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + valueOf(item), 0);

const sessionsMax = 3;

function busiestSessions(entries: readonly LoadEntry[]): [string, number][] {
  const counts = new Map<string, number>();
  for (const { sessions = [] } of entries)
    for (const session of sessions) counts.set(session[0], (counts.get(session[0]) ?? 0) + session[1]);
  return [...counts].sort(([, left], [, right]) => right - left).slice(0, sessionsMax);
}

/** Adds up the entries of each name. The largest comes first. */
export function mergeEntries(entries: readonly LoadEntry[]): LoadEntry[] {
  const merged = [...Map.groupBy(entries, ({ name }) => name)].map(([name, own]): LoadEntry => {
    const writes = sumOf(own, (one) => one.writes ?? 0);
    const sessions = busiestSessions(own);
    const count = sumOf(own, (one) => one.count);
    return { name, count, ...(writes > 0 && { writes }), ...(sessions.length > 0 && { sessions }) };
  });
  return merged
    .filter(({ count }) => count > 0)
    .sort((left, right) => right.count - left.count || (left.name < right.name ? -1 : 1));
}

/** The periods must be in time order, and there must be at least one. */
export function mergePeriods(periods: readonly LoadPeriod[]): LoadPeriod {
  const { from, calm } = periods[0]!;
  const gaps = new Map(periods.flatMap((period) => period.gaps).map((gap) => [gap.join(' '), gap]));
  return {
    from,
    to: periods.at(-1)!.to,
    isBusy: periods.some(({ isBusy }) => isBusy),
    knownMs: sumOf(periods, ({ knownMs }) => knownMs),
    total: sumOf(periods, ({ total }) => total),
    named: sumOf(periods, ({ named }) => named),
    own: sumOf(periods, ({ own }) => own),
    entries: mergeEntries(periods.flatMap(({ entries }) => entries)),
    gaps: [...gaps.values()],
    ...(calm && { calm }),
  };
}

/** A little more than a whole number of samples. */
const coarseMs = { busy: minuteMs + 2_000, calm: 10 * minuteMs + 2_000 };

/** Joins adjacent periods: up to a minute around a spike, and up to ten minutes otherwise. */
export function coarsen(periods: readonly LoadPeriod[]): LoadPeriod[] {
  const groups: LoadPeriod[][] = [];
  for (const period of periods) {
    const group = groups.at(-1) ?? [];
    const spanMaxMs = [...group, period].some(({ isBusy }) => isBusy) ? coarseMs.busy : coarseMs.calm;
    if (group.at(-1)?.to === period.from && period.to - group[0]!.from <= spanMaxMs) group.push(period);
    else groups.push([period]);
  }
  return groups.map(mergePeriods).map((one) => ({ ...one, entries: one.entries.slice(0, entriesMax) }));
}

/** Any one client may have sent all requests of the calm time, so each keeps only what it must have sent later. */
function splitOffCalm({ calm, ...period }: LoadPeriod): LoadPeriod[] {
  const { until, total, own } = calm!;
  const later = (count: number) => Math.max(0, count - total);
  const entries = period.entries.map(({ name, count, sessions }): LoadEntry => ({
    name,
    count: later(count),
    sessions: sessions?.map(([id, sent]) => [id, later(sent)]),
  }));
  const others = period.named - sumOf(period.entries, ({ count }) => count);
  const named = sumOf(entries, ({ count }) => count) + later(others);
  const calmMs = Math.min(until - period.from, period.knownMs);
  const rest = { total: later(period.total), own: period.own - own, knownMs: period.knownMs - calmMs };
  return [
    { ...period, to: until, knownMs: calmMs, total, own, named: 0, entries: [] },
    { ...period, ...rest, from: until, named, entries },
  ];
}

/** Readings are a little later than the points of a chart, which must not add a whole period. */
export const slackOf = ({ from, to }: TimeRange): number => Math.min(1_000, (to - from) / 10);

/**
 * Leaving out the calm time before a spike makes some requests unattributed. That is better than a diluted rate only if
 * the time is long and has few of the requests.
 */
const skippedCalm = { longerThanMs: 30_000, shareMax: 0.05 };

/** Adds up the periods that overlap a range. Returns null if none does. */
export function loadWithin(periods: readonly LoadPeriod[], range: TimeRange): LoadPeriod | null {
  const slackMs = slackOf(range);
  const overlaps = ({ from, to }: TimeRange) => to > range.from + slackMs && from < range.to - slackMs;
  const near = periods.filter(overlaps);
  const calmMax = sumOf(near, ({ total }) => total) * skippedCalm.shareMax;
  const within = near.flatMap((period) => {
    const { from, calm } = period;
    if (calm === undefined || calm.total > calmMax || calm.until - from <= skippedCalm.longerThanMs)
      return period;
    const parts = splitOffCalm(period).filter(overlaps);
    return parts.length === 1 ? parts : period;
  });
  return within.length === 0 ? null : mergePeriods(within);
}
