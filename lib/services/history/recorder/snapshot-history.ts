import 'server-only';
import { setTimeout as delay } from 'node:timers/promises';
import type { RecorderState } from '@/lib/api/recorder';
import type { ClusterSettings } from '@/lib/config/settings';
import { isFrozen } from '@/lib/config/snapshot';
import { openedSnapshot } from '@/lib/snapshot/opened-snapshot';

/** A read-only snapshot has no recorder. Its logs are turned into a history once, in the background. */

const waitMs = 3_000;
const states = { none: 'off', reading: 'receiving', done: 'level', failed: 'failed' } as const;

/** Returns null for other clusters. */
export function snapshotHistoryState(cluster: ClusterSettings): RecorderState | null {
  return isFrozen(cluster) ? states[openedSnapshot(cluster)?.history.state ?? 'none'] : null;
}

/** Waits briefly for the history, because short logs take less than a second. False for other clusters. */
export async function lacksSnapshotHistory(cluster: ClusterSettings): Promise<boolean> {
  if (snapshotHistoryState(cluster) === 'receiving')
    await Promise.race([openedSnapshot(cluster)?.historyEnded, delay(waitMs, null, { ref: false })]);
  const state = snapshotHistoryState(cluster);
  return state === 'receiving' || state === 'failed';
}
