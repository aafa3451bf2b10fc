import 'server-only';
import type { WatchTarget } from '@/lib/api/live';
import type { ClusterSettings } from '@/lib/config/settings';
import { JuteReader } from '@/lib/jute/reader';
import { stat as statRecord, type Stat } from '@/lib/protocol/data';
import { parseZxid } from '@/lib/protocol/zxid';
import type { RecorderChangeEvent, WatchMessage } from '@/lib/data/history/recorder-messages';
import { belowChroot, fromChroot } from '@/lib/services/core/clusters/chroot';
import type { ChangeFeed, FeedChange } from '@/lib/services/tree/live/change-feed';
import type { RecorderProcess } from './process';

/** Converts the messages of a recorder process for the live stream, whose paths are relative to the chroot. */

const statOf = (packed: string | null): Stat | null =>
  packed === null ? null : statRecord.read(new JuteReader(Buffer.from(packed, 'base64')));

const zxidOf = (text: string): bigint => parseZxid(text) ?? 0n;

function pathsOf(cluster: ClusterSettings, targets: readonly WatchTarget[]): WatchMessage['ended'] {
  const of = (mode: WatchTarget['mode']): string[] =>
    targets.filter((target) => target.mode === mode).map(({ path }) => fromChroot(cluster, path));
  return { nodes: of('node'), subtrees: of('subtree') };
}

export function feedOf(cluster: ClusterSettings, process: RecorderProcess): ChangeFeed {
  return {
    async watch(targets) {
      const paths = pathsOf(cluster, targets);
      const watched = await process.watch(paths);
      if (watched === null || watched.stats === null) return null;
      const all = [...paths.nodes, ...paths.subtrees];
      const stats = new Map(all.map((path, index) => [path, statOf(watched.stats![index]!)]));
      return {
        zxid: zxidOf(watched.zxid),
        stats: targets.map(({ path }) => stats.get(fromChroot(cluster, path)) ?? null),
      };
    },
    unwatch: (targets) => process.unwatch(pathsOf(cluster, targets)),
  };
}

export function feedChanges(cluster: ClusterSettings, changes: readonly RecorderChangeEvent[]): FeedChange[] {
  return changes.flatMap(({ path, kind, zxids, stat, acl }) => {
    const own = belowChroot(cluster, path);
    return own === null ? [] : [{ path: own, kind, zxids: zxids.map(zxidOf), stat: statOf(stat), acl }];
  });
}
