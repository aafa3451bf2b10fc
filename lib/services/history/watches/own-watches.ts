import 'server-only';
import { ApiError, shortened } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { currentActor } from '@/lib/services/core/access/actor';
import { userKey } from '@/lib/services/core/access/caller';
import { currentVisibility } from '@/lib/services/core/access/visibility';
import { plainStatus, type WatchStatus } from '../recorder/watching/watch-status';
import { clusterWatches } from './cluster-watches';
import { currentReader } from './watch-reader';
import { isPaused, type StoredWatch } from './watch-store';

/** The caller's watches, and what the caller may know about them. */

/**
 * Returns the caller's watches, and stores the caller's current groups in them. A token with limits gets only the
 * watches whose paths it may see.
 */
export function ownWatches(cluster: ClusterSettings): StoredWatch[] {
  const owner = userKey();
  const { person } = currentActor();
  const { showsName } = currentVisibility(cluster.id);
  const isLimited = person !== null && person !== 'console' && person.limits !== null;
  const watches = clusterWatches(cluster);
  const own = (): StoredWatch[] => watches.all.filter((watch) => watch.owner === owner);
  const reader = currentReader(false);
  if (own().some((watch) => watch.reader !== reader)) {
    // First remove the watches of a deleted account with the same name, so that the caller does not inherit them.
    watches.cover();
    watches.note(own().map((watch) => ({ ...watch, reader })));
    watches.cover();
  }
  return own().filter((watch) => !isLimited || showsName(watch.path));
}

/** Returns the caller's watch of this path, or without a path all of them. */
export function chosenWatches(cluster: ClusterSettings, path: string | undefined): StoredWatch[] {
  const chosen = ownWatches(cluster).filter((watch) => path === undefined || watch.path === path);
  if (path === undefined || chosen.length > 0) return chosen;
  throw new ApiError('BAD_REQUEST', `You have no watch of ${shortened(path, 300)}.`, { path });
}

/** Returns the status without the counts if the caller cannot see the whole subtree, as they would reveal hidden znodes. */
export function visibleStatus(cluster: ClusterSettings, watch: StoredWatch): WatchStatus {
  const { showsName, seesBelow, isWhole } = currentVisibility(cluster.id);
  if (!showsName(watch.path)) return plainStatus('hidden');
  if (isPaused(watch)) return plainStatus('paused');
  const status = clusterWatches(cluster).statusOf(watch);
  const reason = isWhole ? status.reason : null;
  const hidden = { znodes: null, bytes: null, readsPerMinute: null, unreadable: 0 };
  return { ...status, reason, ...(!seesBelow(watch.path) && hidden) };
}
