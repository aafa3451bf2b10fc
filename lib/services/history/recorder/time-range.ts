import 'server-only';
import type { Certainty, Doubt } from '@/lib/api/certainty';
import { ApiError } from '@/lib/api/errors';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import type { HistoryReader, ReadChange } from '@/lib/data/history/reader';
import { formatZxid } from '@/lib/protocol/zxid';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { lineageOf } from '@/lib/services/core/clusters/lineage';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { eventually, hasRecorded } from './catching-up';
import { Coverage } from './coverage';
import { clusterRecorder } from './recorder';
import type { HistoryScope } from './watching/history-scope';

/** The time range of the recorded history: from its oldest point in time up to what the console has seen. */

/** How far a browser's clock may be ahead. */
const aheadMs = 600_000;

/** A request may name a time beyond the range of dates. */
const timeText = (ms: number): string => (new Date(ms).toJSON() as string | null) ?? `${ms} ms`;

function unknownTimeError(atMs: number, oldest: number | null, why: string, more: object = {}): ApiError {
  const from = oldest === null ? '' : ` The oldest point in time is ${timeText(oldest)}.`;
  const message = `The state at ${timeText(atMs)} is not known: ${why}.${from}`;
  return new ApiError('MOMENT_UNKNOWN', message, { oldest, ...more });
}

const explanations: Readonly<Record<Doubt, string>> = {
  thinned: 'the history left out some of its many writes',
  gap: 'nothing was recorded at that time',
  beforeHistory: 'the recorded history begins later',
  behind: 'the recorder does not have the latest changes',
  notWatched: 'it is outside the subtrees that are recorded',
  watch: 'a watch reported a change near that time, and not exactly when',
  acl: 'watches do not report changes of ACLs',
  unreadable: 'watches could not read all znodes there',
  clocks: 'it was changed near that time, and the clocks of the console and the leader differ',
  damaged: 'a part of the history is damaged',
  addresses: 'not all sessions of the client are known',
};

export function unknownPastError(path: string, atMs: number, reasons: readonly Doubt[]): ApiError {
  const certainty: Certainty = { level: 'unknown', reasons: [...new Set(reasons)] };
  const why = certainty.reasons.map((reason) => explanations[reason]).join('; ');
  const message = `The state of ${path} at ${timeText(atMs)} is not known: ${why}.`;
  return new ApiError('MOMENT_UNKNOWN', message, { path, certainty });
}

/**
 * The past is rewound from one history alone, so that users' watches cannot affect what the recorder can show. Theirs
 * serves only the time after the end of a recorder that has not caught up.
 */
export function historyAt(cluster: ClusterSettings, atMs: number): HistoryReader {
  const { recorder, watches } = recordedHistoryOf(cluster);
  const own = clusterRecorder.made(cluster.id);
  const isWatched = own !== undefined && own.users.recorder !== null && !own.isInSync;
  return isWatched && atMs > (recorder.end?.knownMs ?? -Infinity) ? watches : recorder;
}

/**
 * Returns the oldest point in time that can be reconstructed, or null. Nothing is known from before a gap whose trees
 * could not be compared, unless the caller `bridges` it.
 */
async function oldestOf(
  history: HistoryReader,
  bridges?: (gap: ReadChange) => boolean,
): Promise<number | null> {
  const oldest = history.sinceMs;
  const slice = new TimeSlice();
  for (const batch of history.find({ kinds: ['gap'] })) {
    await slice.yieldIfDue();
    const gap = batch.find((one) => one.before === undefined && one.path === '/' && bridges?.(one) !== true);
    if (gap !== undefined) return Math.max(oldest ?? 0, gap.atMs + 1);
  }
  return oldest;
}

/** Rejects a point in time that is before the history, in a gap, or in the future. */
export async function requirePointInTime(
  cluster: ClusterSettings,
  atMs: number,
  history = historyAt(cluster, atMs),
  bridges?: (gap: ReadChange) => boolean,
): Promise<void> {
  await lineageOf(cluster.id).requireSameSince(atMs, 'This point in time');
  const oldest = await oldestOf(history, bridges);
  if (oldest === null) throw unknownTimeError(atMs, null, 'no recorder follows this cluster');
  if (atMs > clock.now() + aheadMs) throw unknownTimeError(atMs, oldest, 'it is in the future');
  if (atMs < oldest) throw unknownTimeError(atMs, oldest, 'the recorded history begins later');
  const slice = new TimeSlice();
  for (const batch of history.find({ kinds: ['gap'], fromMs: atMs })) {
    await slice.yieldIfDue();
    // The coverage already lacks the znodes of an uncompared gap of one path.
    const gaps = batch.filter(({ path, before }) => path === '/' || before === null);
    const gap = gaps.find(({ sinceMs, atMs: endMs }) => (sinceMs ?? endMs) < atMs && atMs <= endMs);
    if (gap === undefined) continue;
    const from = gap.sinceMs ?? gap.atMs;
    const to = gap.atMs;
    const times = `${timeText(from)} to ${timeText(to)}`;
    throw unknownTimeError(atMs, oldest, `nothing was recorded from ${times}`, { gap: { from, to } });
  }
}

/** Also rejects a subtree of which nothing is recorded. */
export async function requirePast(cluster: ClusterSettings, path: string, at: number): Promise<void> {
  await requirePointInTime(cluster, at);
  if (Coverage.of(historyAt(cluster, at)).of(fromChroot(cluster, path), at) === 'none')
    throw unknownPastError(path, at, ['notWatched']);
}

/** A member may lag behind the leader, but not for longer than this. */
const recentMs = 60_000;

/** Lets the console's member catch up, so that its replies include all changes before the point in time. */
export async function syncFor(cluster: ClusterSettings, atMs: number): Promise<void> {
  // Only the cheap check. The search for gaps runs after the history was read.
  if (atMs < (historyAt(cluster, atMs).sinceMs ?? Infinity)) await requirePointInTime(cluster, atMs);
  if (atMs > clock.now() - recentMs) await clusterSession(cluster).use().sync('/');
}

/** Waits until the history has all that the console has seen, so that no change is missed. False on timeout. */
export function waitForRecorder(
  cluster: ClusterSettings,
  checked: HistoryScope,
  history = historyAt(cluster, Infinity),
): Promise<boolean> {
  const zxid = clusterSession(cluster).use().lastZxid;
  const recorder = clusterRecorder(cluster);
  return eventually(async () =>
    history === recordedHistoryOf(cluster).watches
      ? ((await recorder.users.recorder?.settle(checked)) ?? false)
      : hasRecorded(cluster, recorder, zxid, checked),
  );
}

/** Returns the history from which the point in time is to be rewound. */
export async function requireRecorderInSync(
  cluster: ClusterSettings,
  atMs: number,
  checked: HistoryScope,
): Promise<HistoryReader> {
  const history = historyAt(cluster, atMs);
  if (await waitForRecorder(cluster, checked, history)) return history;
  const behind = formatZxid(clusterSession(cluster).use().lastZxid);
  throw unknownTimeError(atMs, await oldestOf(history), explanations.behind, { behind });
}
