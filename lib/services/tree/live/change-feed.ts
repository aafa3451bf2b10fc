import 'server-only';
import type { WatchTarget, ZnodeEventKind } from '@/lib/api/live';
import { perCluster } from '@/lib/config/per-cluster';
import type { Acl, Stat } from '@/lib/protocol/data';

/**
 * A source of changes that needs no watches: a recorder that is in sync with the leader. Its owner registers the feed
 * here, and removes it while the recorder is out of sync. Paths are relative to the cluster's chroot.
 */

export interface FeedChange {
  readonly path: string;
  readonly kind: ZnodeEventKind;
  /** One zxid per coalesced change, oldest first. Never empty. */
  readonly zxids: readonly bigint[];
  /** The Stat after the last change, or null if the znode does not exist. */
  readonly stat: Stat | null;
  /** The znode's ACL, or null if everyone may read it. */
  readonly acl: readonly Acl[] | null;
}

export interface ChangeFeed {
  /** Returns the Stats as of `zxid`, after which every change is reported. Null if the feed has just ended. */
  watch(
    targets: readonly WatchTarget[],
  ): Promise<{ readonly zxid: bigint; readonly stats: readonly (Stat | null)[] } | null>;
  unwatch(targets: readonly WatchTarget[]): void;
}

export interface FeedListener {
  feed(feed: ChangeFeed | null): void;
  /** `isMissed` is true if there were too many changes to report individually. */
  changed(changes: readonly FeedChange[], isMissed: boolean): void;
}

class FeedSlot {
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

  publish(changes: readonly FeedChange[], isMissed: boolean): void {
    this.listener?.changed(changes, isMissed);
  }
}

export const changeFeed = perCluster('changeFeeds', (_: string) => new FeedSlot());
