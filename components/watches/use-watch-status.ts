'use client';

import { useLiveState } from '@/lib/queries/live';
import { watchKey } from '@/lib/queries/live-client';
import { useCluster } from '@/lib/queries/clusters';
import { targetOf, type Watch } from './watch-list';

export interface WatchStatus {
  readonly state: 'active' | 'starting' | 'offline' | 'failed';
  /** The console's reason for a failure, in English. */
  readonly reason: string | null;
}

/** Returns whether a watch reports changes at present. */
export function useWatchStatus(cluster: string): (watch: Watch) => WatchStatus {
  const { connection, watches, refused } = useLiveState();
  const session = useCluster(cluster)?.session.state;
  // The stream stays open while the console has no session with the cluster.
  const isOffline = connection === 'lost' || session === 'disconnected' || session === 'authFailed';
  return (watch) => {
    if (isOffline) return { state: 'offline', reason: null };
    const status = watches.get(watchKey(targetOf(watch)));
    if (status === undefined) return { state: refused > 0 ? 'failed' : 'starting', reason: null };
    return { state: status.active ? 'active' : 'failed', reason: status.reason };
  };
}
