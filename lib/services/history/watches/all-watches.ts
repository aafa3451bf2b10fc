import 'server-only';
import type { AllWatchesResponse, OwnedWatch } from '@/lib/api/all-watches';
import { ApiError, shortened } from '@/lib/api/errors';
import type { ClusterSettings } from '@/lib/config/settings';
import { recordAuditEvent } from '@/lib/services/core/audit/note';
import { clusterWatches } from './cluster-watches';
import { isOfScript, userOf, watchKey } from './watch-store';

/** An administrator's routes for the watches of all users and scripts. */

export function listAllWatches(cluster: ClusterSettings): AllWatchesResponse {
  const all = clusterWatches(cluster);
  const streamed = [...all.streams.values()];
  const watches = all.all.map((watch): OwnedWatch => {
    const { owner, path, mode, target, since } = watch;
    const { state, znodes, bytes, readsPerMinute } = all.statusOf(watch);
    const key = watchKey(watch);
    const streams = isOfScript(watch) ? streamed.filter((keys) => keys.includes(key)).length : null;
    const user = userOf(watch) || null;
    return { owner, user, streams, path, mode, target, since, state, znodes, bytes, readsPerMinute };
  });
  return { watches: watches.sort((one, other) => (other.bytes ?? 0) - (one.bytes ?? 0)) };
}

export function endWatch(cluster: ClusterSettings, owner: string, path: string): AllWatchesResponse {
  const watches = clusterWatches(cluster);
  const watch = watches.find(owner, path);
  if (watch === undefined)
    throw new ApiError('BAD_REQUEST', `"${shortened(owner, 100)}" has no watch of ${shortened(path, 300)}.`, {
      path,
    });
  watches.save([], [watch]);
  watches.notices.listChanged(owner);
  const details = userOf(watch) === '' ? {} : { name: userOf(watch) };
  recordAuditEvent({ act: 'watchEnd', cluster: cluster.id, paths: [path], details });
  return listAllWatches(cluster);
}
