import type { SavedWatch } from '@/lib/api/saved-watches';
import type { RecorderStatus } from '@/lib/data/history/recorder-messages';
import type { RecorderReading } from '../interruptions';
import type { Root, Roots } from './roots';

/** The state of a user's watch, from the state of whatever records it. Pure. */

export type WatchStatus = Pick<
  SavedWatch,
  'state' | 'reason' | 'znodes' | 'bytes' | 'readsPerMinute' | 'behindSince' | 'unreadable' | 'leavesOut'
>;

export const plainStatus = (state: WatchStatus['state'], reason: string | null = null): WatchStatus => ({
  state,
  reason,
  znodes: null,
  bytes: null,
  readsPerMinute: null,
  behindSince: null,
  unreadable: 0,
  leavesOut: null,
});

export function statusOfRoot(roots: Roots, root: Root | undefined, nowMs: number): WatchStatus {
  if (root?.isActive !== true) return plainStatus('starting');
  if (root.isDenied) return plainStatus('denied');
  const what = roots.hasRecursiveWatch(root.path) ? 'oldValues' : 'changes';
  return {
    ...plainStatus('active'),
    znodes: root.excess === null ? root.sizes.size + root.hidden.size : null,
    bytes: root.bytes,
    readsPerMinute: root.readsPerMinute(nowMs),
    behindSince: root.behindSinceMs && Math.floor(root.behindSinceMs),
    unreadable: root.hidden.size,
    leavesOut: root.excess === null || roots.isWhole(root) ? null : { what, ...root.excess },
  };
}

/** A recorder that follows the leader has every path. */
export function statusOfRecorder(
  { state, fault, reason }: RecorderReading,
  status: RecorderStatus | null,
  isOffline: boolean,
): WatchStatus {
  if (state === 'level') return plainStatus('active');
  if (isOffline) return plainStatus('offline');
  const isStarting = fault === null && (status?.zxid ?? null) === null && state !== 'paused';
  return isStarting ? plainStatus('starting') : plainStatus('recorder', reason);
}
