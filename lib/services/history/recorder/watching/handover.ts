import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import { clock } from '@/lib/config/clock';
import type { ClusterSettings } from '@/lib/config/settings';
import { timeOfId } from '@/lib/data/history/change-ids';
import type { JoinedHistory } from '@/lib/data/history/joined-history';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { HistoryReader } from '@/lib/data/history/reader';
import { TimeSlice } from '@/lib/data/subtree/time-slice';
import type { Stat } from '@/lib/protocol/data';
import { belowChroot } from '@/lib/services/core/clusters/chroot';
import { recordedHistoryOf } from '@/lib/services/core/journal/recorded-history';
import { appendGap } from './watch-history';
import type { WatchRecorder } from './watch-recorder';

/**
 * Ends a shift of users' watches without losing or repeating a change, also under constant writes:
 *
 * 1. Readers are held at the newest id, and the recorder catches up beyond it. That is the cut.
 * 2. The watches record everything up to now, and end. What they have read beyond the cut is noted for each znode.
 * 3. The recorder catches up beyond their last id, and readers continue.
 */

/** Watches that cannot catch up within this many attempts end with a gap. */
const attemptsMax = 30;
const attemptEveryMs = 1_000;

interface HandoverParts {
  /** Null if they do not run. */
  readonly watches: WatchRecorder | null;
  readonly isWanted: () => boolean;
  readonly awaitRecorder: () => Promise<boolean>;
  readonly endWatches: () => Promise<void>;
}

/** No event reports a new ACL, so the watches check the znodes where the recorder has seen one. */
async function changedAcls(cluster: ClusterSettings, recorder: HistoryReader, after: number) {
  const stats = new Map<string, { path: string; stat: Stat | null }>();
  const slice = new TimeSlice();
  for (const batch of recorder.find({ kinds: ['acl'], after })) {
    for (const change of batch) {
      const path = belowChroot(cluster, change.path);
      if (path !== null && !stats.has(path)) stats.set(path, { path, stat: change.after?.stat ?? null });
    }
    await slice.yieldIfDue();
  }
  return [...stats.values()];
}

/** Returns the last zxid of each znode that the watches have recorded after an id. */
function zxidsAfter({ watches }: JoinedHistory, after: number): Record<string, string> {
  const zxids: Record<string, string> = {};
  for (const batch of watches.find({ after }))
    for (const { path, zxid } of batch) if (zxid !== 0n) zxids[path] ??= String(zxid);
  return zxids;
}

/** Returns false if the watches must go on. */
export async function handOver(cluster: ClusterSettings, parts: HandoverParts): Promise<boolean> {
  const history = recordedHistoryOf(cluster);
  const { watches, isWanted, endWatches } = parts;
  // Ids follow the leader's clock, which may be a little behind.
  const passes = async (id: number): Promise<boolean> => {
    await sleep(Math.max(0, Math.min(toleranceMs, timeOfId(id) + toleranceMs - clock.now())));
    return parts.awaitRecorder();
  };
  const settles = async (after: number): Promise<boolean> =>
    watches!.settle({ stats: await changedAcls(cluster, history.recorder, after) });
  // Watches that have not recorded anything yet just end. Their last write may begin a shift even so.
  const hasRun = history.shift !== null && watches !== null;
  if (!hasRun) await endWatches();
  const { shift } = history;
  if (shift === null) return true;
  try {
    let heldId = history.newestId;
    let upTo = history.newestId;
    let isSettled = !hasRun;
    for (let attempt = 1; !isSettled && attempt <= attemptsMax; attempt += 1) {
      if (!isWanted()) return false;
      if (await settles(history.recorder.newestId)) {
        heldId = history.heldId = history.newestId;
        const hasPassed = isWanted() && (await passes(heldId));
        upTo = Math.max(heldId, history.recorder.newestId);
        isSettled = hasPassed && (await settles(shift.after)) && isWanted();
      }
      if (isSettled) break;
      history.heldId = null;
      await sleep(attemptEveryMs);
    }
    if (!isSettled) {
      if (!isWanted()) return false;
      heldId = history.heldId = history.newestId;
      upTo = Math.max(heldId, history.recorder.newestId);
    }
    await endWatches();
    if (!isSettled) appendGap(cluster);
    const lastId = history.watches.newestId;
    const ahead = zxidsAfter(history, heldId);
    history.setShift({ ...shift, end: { upTo, lastId, ahead } });
    if (lastId > heldId) await passes(lastId);
    return true;
  } finally {
    history.heldId = null;
  }
}
