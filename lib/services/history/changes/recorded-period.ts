import 'server-only';
import type { Certainty } from '@/lib/api/certainty';
import type { ChangesQuery, RecordedPeriod } from '@/lib/api/changes';
import type { ClusterSettings } from '@/lib/config/settings';
import { watchedRoots } from '@/lib/data/history/periods';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import { isWithin } from '@/lib/protocol/path';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { fromChroot } from '@/lib/services/core/clusters/chroot';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { shownStat } from '@/lib/services/core/clusters/shown-stat';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { clusterRecorder } from '../recorder/recorder';
import { snapshotHistoryState } from '../recorder/snapshot-history';

/** The period for which an empty list proves that nothing changed. Outside of it, changes were just not recorded. */

/** Returns since when the recorder or a watch has been recording the path, or null if none does now. */
function currentRecording(cluster: ClusterSettings, query: ChangesQuery): RecordedPeriod | null {
  const { recorder: recorded, watches } = recordedHistoryOf(cluster);
  const recorder = clusterRecorder.made(cluster.id);
  if (recorder?.isInSync || snapshotHistoryState(cluster) === 'level') {
    const watchedUntil = recorded.periods('watch').map(({ toMs }) => toMs ?? 0);
    const { sinceMs } = recorded;
    return sinceMs === null ? null : { since: Math.max(sinceMs, ...watchedUntil), hasAcls: true };
  }
  if (recorder === undefined) return null;
  const isWatchedByUser = recorder.users.roots.some((root) => {
    if (!isWithin(query.path ?? '/', root.path)) return false;
    const { state, behindSince } = recorder.watchStatus(root);
    return state === 'active' && behindSince === null;
  });
  const path = fromChroot(cluster, query.path ?? '/');
  // A period lists only the subtrees that are watched completely.
  const open = [
    ...(recorder.isWatching && recorder.view().state === 'level' ? [recorded] : []),
    ...(isWatchedByUser ? [watches] : []),
  ]
    .flatMap((history) => history.periods('watch').map((one) => ({ ...one, oldestMs: history.sinceMs })))
    .find((one) => one.toMs === null && watchedRoots(one).some((root) => isWithin(path, root)));
  if (open === undefined || open.oldestMs === null) return null;
  return { since: Math.max(open.fromMs ?? 0, open.oldestMs), hasAcls: false };
}

async function lastGapEnd(cluster: ClusterSettings, fromMs: number): Promise<number> {
  const slice = new TimeSlice();
  for (const batch of recordedHistoryOf(cluster).find({ kinds: ['gap'], fromMs })) {
    if (batch[0] !== undefined) return batch[0].atMs;
    await slice.yieldIfDue();
  }
  return fromMs;
}

/** Whether the znode's Stat shows a change that the list should have. A Stat that cannot be read confirms nothing. */
async function isContradicted(
  cluster: ClusterSettings,
  query: ChangesQuery,
  since: number,
): Promise<boolean> {
  const { path, by, q, kinds, session, client, zxid, hide, ephemerals, before, after, to = Infinity } = query;
  const others = [q, kinds, session, client, zxid, hide, ephemerals, before, after];
  if (path === undefined || by !== 'all' || others.some((one) => one !== undefined)) return false;
  if (!currentVisibility(cluster.id).sees(path)) return false;
  try {
    const stat = await shownStat(clusterSession(cluster).use(), path);
    if (stat === null || stat === 'hidden') return false;
    return [stat.ctime, stat.mtime]
      .map(Number)
      .some((at) => at > Math.max(since, query.from ?? 0) && at < to);
  } catch {
    return true;
  }
}

async function periodOf(
  cluster: ClusterSettings,
  query: ChangesQuery,
  { level, reasons }: Certainty,
): Promise<RecordedPeriod | null> {
  const history = recordedHistoryOf(cluster);
  const { from, to = Infinity } = query;
  const doubts = ['behind', 'damaged', 'unreadable', 'thinned', 'watch'] as const;
  if (!history.exists || doubts.some((one) => reasons.includes(one))) return null;
  const recording = currentRecording(cluster, query);
  const knownMs = recording?.hasAcls ? Infinity : (history.recorder.end?.knownMs ?? 0);
  if (level === 'exact' && from !== undefined && to <= knownMs && history.periods('watch').length === 0)
    return { since: from, hasAcls: true };
  if (recording === null) return null;
  const since = Math.ceil(await lastGapEnd(cluster, recording.since));
  return since < to ? { ...recording, since } : null;
}

/** `certainty` is that of the empty list. */
export async function recordedPeriodOf(
  cluster: ClusterSettings,
  query: ChangesQuery,
  certainty: Certainty,
): Promise<RecordedPeriod | null> {
  const period = await periodOf(cluster, query, certainty);
  return period === null || (await isContradicted(cluster, query, period.since)) ? null : period;
}
