import 'server-only';
import type { Doubt } from '@/lib/api/certainty';
import type { ClusterSettings } from '@/lib/config/settings';
import { formatSessionId } from '@/lib/protocol/session-id';
import type { Period } from '@/lib/data/history/periods';
import type { HistoryQuery, ReadChange } from '@/lib/data/history/reader';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { Coverage } from '../recorder/coverage';

/** Whether the history has all changes that match a filter. Lists and plans warn if it may not. */

export interface Completeness {
  readonly doubts: ReadonlySet<Doubt>;
  /** The net effect of each gap is known, which is enough to undo its changes together. */
  readonly areGapsSummed: boolean;
  /** Whether some of the changes may have been made during this gap. */
  readonly overlaps: (gap: ReadChange) => boolean;
}

/** The sessions of a busy host are not looked up one by one. */
const sessionsMax = 200;

function periodsOf(cluster: ClusterSettings, kind: 'session' | 'thinned', sessions: readonly bigint[]) {
  const keys = sessions.map(formatSessionId);
  const found = keys.length === 0 ? [] : recordedHistoryOf(cluster).periods(kind, keys);
  return keys.map((key): Period | undefined => found.find((one) => one.key === key));
}

/** Returns the time range in which the changes can have been made. */
function timesOf(cluster: ClusterSettings, query: HistoryQuery): readonly [number, number] {
  const { sessions = [], fromMs = 0, untilMs = Infinity } = query;
  if (sessions.length === 0 || sessions.length > sessionsMax) return [fromMs, untilMs];
  const lives = periodsOf(cluster, 'session', sessions);
  return [
    Math.max(fromMs, Math.min(...lives.map((life) => life?.fromMs ?? 0))),
    Math.min(untilMs, Math.max(...lives.map((life) => life?.toMs ?? Infinity))),
  ];
}

export async function completenessOf(cluster: ClusterSettings, query: HistoryQuery): Promise<Completeness> {
  const history = recordedHistoryOf(cluster);
  const coverage = Coverage.of(history);
  const { sessions, fromMs, untilMs, path = '/' } = query;
  const [from, to] = timesOf(cluster, query);
  const overlaps = ({ sinceMs, atMs }: ReadChange): boolean => from <= atMs && (sinceMs ?? atMs) <= to;
  const doubts = new Set<Doubt>();
  // Watches do not see sessions start, so the age of a session is unknown too.
  if (sessions !== undefined && coverage.isWatchedWithin(from, to)) doubts.add('watch');
  else if (from < (history.sinceMs ?? Infinity)) doubts.add('beforeHistory');
  if (coverage.lacksUnreadable(path, 'below', from)) doubts.add('unreadable');
  if (coverage.of(path, from) !== 'all') doubts.add('notWatched');
  if ([fromMs, untilMs].some((ms) => ms !== undefined && coverage.marginAt(ms) > 0)) doubts.add('clocks');
  const thinned = periodsOf(cluster, 'thinned', sessions?.slice(0, sessionsMax) ?? []);
  if (thinned.some((one) => one !== undefined && from <= one.toMs! && one.fromMs! <= to))
    doubts.add('thinned');
  // If the trees before and after a gap were compared, its net effect is known, but not the authors or the times.
  const isSummed = ({ before, sinceMs, atMs }: ReadChange): boolean =>
    before === null && sessions === undefined && from <= (sinceMs ?? atMs) && atMs < to;
  const slice = new TimeSlice();
  let areGapsSummed = true;
  for (const batch of history.find({ kinds: ['gap'], fromMs: from })) {
    await slice.yieldIfDue();
    const gaps = batch.filter(overlaps);
    if (gaps.length > 0) doubts.add('gap');
    areGapsSummed &&= gaps.every(isSummed);
  }
  return { doubts, areGapsSummed, overlaps };
}
