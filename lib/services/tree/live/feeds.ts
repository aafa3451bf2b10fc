import 'server-only';
import { clock } from '@/lib/config/clock';
import type { Stat } from '@/lib/protocol/data';
import { formatZxid } from '@/lib/protocol/zxid';
import { perCluster } from '@/lib/config/per-cluster';
import type { ClusterSettings } from '@/lib/config/settings';
import { statView } from '@/lib/services/core/clusters/views';
import { clusterSession } from '@/lib/services/core/clusters/sessions';
import { readingListeners } from '@/lib/services/core/probes/reading-listeners';
import { LiveHub } from './hub';

export const liveHub = perCluster(
  'live',
  (cluster: ClusterSettings) => {
    const hub = new LiveHub(clusterSession(cluster));
    readingListeners(cluster.id).subscribe((at) => hub.publishOverview(at));
    return hub;
  },
  (hub) => hub.stop(),
);

export const ownAclListeners = perCluster(
  'ownAclListeners',
  (_: string) => new Set<(path: string) => void>(),
);

/**
 * ZooKeeper fires no watch for an ACL change.
 * So the console publishes the changes that it makes, unless a recorder reports them.
 */
export function publishAclChange(cluster: ClusterSettings, path: string, stat: Stat, zxid: bigint): void {
  for (const listener of ownAclListeners(cluster.id)) listener(path);
  const hub = liveHub.made(cluster.id);
  if (hub === undefined || hub.isRecorded) return;
  hub.publish({
    kind: 'aclChanged',
    path,
    at: clock.now(),
    zxid: formatZxid(zxid),
    stat: statView(stat),
    folded: 0,
    own: true,
  });
}

export function consoleCost(cluster: ClusterSettings): {
  sessions: number;
  watches: number;
  browsers: number;
  streams: number;
} {
  const hub = liveHub.made(cluster.id);
  return {
    ...clusterSession(cluster).cost(),
    browsers: hub?.browsers ?? 0,
    streams: hub?.streamCount ?? 0,
  };
}
