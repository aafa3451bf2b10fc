import 'server-only';
import type { WatchTarget, ZnodeEventKind } from '@/lib/api/live';
import { perCluster } from '@/lib/config/per-cluster';
import type { Acl, Stat } from '@/lib/protocol/data';

/**
 * Where changes come from without watches at the members: a recorder that is level with the leader. Whoever runs it puts its feed here, and takes it
 * away while the recorder is not level. Paths begin at the cluster's chroot.
 */

export interface FeedChange {
  readonly path: string;
  readonly kind: ZnodeEventKind;
  /** Of each change that this stands for, oldest first; at least one. */
  readonly zxids: readonly bigint[];
  /** As the last one left it; null where there is no znode. */
  readonly stat: Stat | null;
  /** Who may read the znode; null where everybody may. */
  readonly acl: readonly Acl[] | null;
}

export interface ChangeFeed {
  /** Stats as of the transaction `zxid`; all later changes of these are told. Null where the feed has just ended. */
  watch(
    targets: readonly WatchTarget[],
  ): Promise<{ readonly zxid: bigint; readonly stats: readonly (Stat | null)[] } | null>;
  unwatch(targets: readonly WatchTarget[]): void;
}

export interface FeedListener {
  feed(feed: ChangeFeed | null): void;
  /** `isMissed`: there were more than can be told one by one. */
  changed(changes: readonly FeedChange[], isMissed: boolean): void;
}

class FeedPlace {
  private current: ChangeFeed | null = null;
  private listener: FeedListener | null = null;

  listen(listener: FeedListener): void {
    this.listener = listener;
    if (this.current !== null) listener.feed(this.current);
  }

  set(feed: ChangeFeed | null): void {
    if (feed === this.current) return;
    this.current = feed;
    this.listener?.feed(feed);
  }

  tell(changes: readonly FeedChange[], isMissed: boolean): void {
    this.listener?.changed(changes, isMissed);
  }
}

/** By the cluster's id. */
export const changeFeed = perCluster('changeFeeds', (_: string) => new FeedPlace());
