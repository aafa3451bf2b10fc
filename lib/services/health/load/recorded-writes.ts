import 'server-only';
import type { WriteLoad } from '@/lib/api/load';
import { minuteMs } from '@/lib/base/duration';
import type { ClusterSettings } from '@/lib/config/settings';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { parentPath } from '@/lib/protocol/path';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import { isOwnSession } from '@/lib/services/core/databases/own-sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { completenessOf } from '@/lib/services/history/changes/completeness';
import { Coverage } from '@/lib/services/history/recorder/coverage';
import { entriesMax, sumOf, type TimeRange } from './periods';

/** Counts the recorded writes of a time range by znode. Creations and deletions count for the parent, as in a queue. */

/** At one of these limits, the count covers only the end of the range. */
const workMs = 1_000;
const pathsMax = 50_000;

const unknown: WriteLoad = { period: null, top: [], others: { perSecond: 0, share: 0 }, isPartial: false };
/** Marks the key of a parent. A path begins with a slash. */
const childrenMark = '*';

interface Tally extends TimeRange {
  readonly counts: Map<string, number>;
}

/** The history drops most values of a busy znode and keeps their number per minute. Then only whole minutes are exact. */
async function tally(cluster: ClusterSettings, range: TimeRange, minutes: TimeRange): Promise<Tally> {
  const { sees } = currentVisibility(cluster.id);
  const tallies = [range, minutes].map((one): Tally => ({ ...one, counts: new Map() }));
  const slice = new TimeSlice();
  const began = performance.now();
  let isThinned = false;
  let reached = minutes.from;
  const query = { path: fromChroot(cluster, '/'), scope: 'below', fromMs: minutes.from } as const;
  for (const batch of recordedHistoryOf(cluster).find({ ...query, untilMs: minutes.to })) {
    await slice.yieldIfDue();
    for (const { kind, path: recorded, atMs, session, thinned } of batch) {
      const path = belowChroot(cluster, recorded);
      if (kind === 'gap' || path === null || !sees(path) || isOwnSession(cluster.id, session)) continue;
      const key = kind === 'set' || kind === 'acl' || path === '/' ? path : childrenMark + parentPath(path);
      isThinned ||= thinned > 0;
      for (const { from, to, counts } of tallies)
        if (atMs >= from && atMs < to) counts.set(key, (counts.get(key) ?? 0) + 1 + thinned);
    }
    const isOver = performance.now() - began > workMs || tallies[1]!.counts.size > pathsMax;
    if (!isOver || batch.length === 0) continue;
    reached = batch.at(-1)!.atMs;
    break;
  }
  const chosen = tallies[isThinned || reached >= range.to ? 1 : 0]!;
  return { ...chosen, from: Math.max(chosen.from, reached) };
}

export async function recordedWrites(cluster: ClusterSettings, asked: TimeRange): Promise<WriteLoad> {
  const { sinceMs, end } = recordedHistoryOf(cluster);
  if (sinceMs === null || end === null) return unknown;
  const recorded = (from: number, to: number): TimeRange => ({
    from: Math.max(from, sinceMs),
    to: Math.min(to, end.knownMs + 1),
  });
  const range = recorded(asked.from, asked.to);
  if (range.from >= range.to) return unknown;
  const minutes = recorded(
    Math.floor(range.from / minuteMs) * minuteMs,
    Math.ceil(range.to / minuteMs) * minuteMs,
  );
  const { from, to, counts } = await tally(cluster, range, minutes);
  const { doubts } = await completenessOf(cluster, {
    path: fromChroot(cluster, '/'),
    fromMs: from,
    untilMs: to,
  });
  const isWatched = Coverage.of(recordedHistoryOf(cluster)).isWatchedWithin(from, to);
  const sorted = [...counts].sort(([, left], [, right]) => right - left);
  const total = sumOf(sorted, ([, count]) => count);
  const rateOf = (count: number) => ({
    perSecond: (count * 1_000) / (to - from),
    share: count / (total || 1),
  });
  return {
    period: { from, to, knownMs: to - from },
    top: sorted.slice(0, entriesMax).map(([key, count]) => {
      const isChildren = key.startsWith(childrenMark);
      return { path: isChildren ? key.slice(1) : key, isChildren, ...rateOf(count) };
    }),
    others: rateOf(sumOf(sorted.slice(entriesMax), ([, count]) => count)),
    isPartial: isWatched || doubts.has('gap'),
  };
}
