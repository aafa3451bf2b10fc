import 'server-only';
import type { WatchTarget } from '@/lib/api/live';
import { consoleHost } from '@/lib/config/host';
import type { Stat } from '@/lib/protocol/data';
import type { ClusterSession } from '@/lib/services/core/clusters/sessions';
import { asPurpose } from '@/lib/services/core/meter/meter';
import type { ChangeFeed, FeedChange } from './change-feed';
import { ReadableAcls } from './may-read';

/**
 * Delays a recorder's changes until the console's member has them. The recorder may be ahead of that member, and a page
 * that is notified too early would read the old value.
 */

interface PendingWatch {
  readonly target: WatchTarget;
  readonly answer: (stat: Stat | null | undefined) => void;
}

export class RecordedZnodes {
  private pending: PendingWatch[] = [];
  private delivery: Promise<void> = Promise.resolve();
  private readonly readable: ReadableAcls;

  constructor(private readonly session: ClusterSession) {
    this.readable = new ReadableAcls(session);
  }

  /** Returns the Stat after which the feed reports every change, or undefined if it has ended. Calls are batched. */
  watch(feed: ChangeFeed, target: WatchTarget): Promise<Stat | null | undefined> {
    return new Promise((answer) => {
      this.pending.push({ target, answer });
      if (this.pending.length === 1) setImmediate(() => void this.flush(feed));
    });
  }

  private async flush(feed: ChangeFeed): Promise<void> {
    const pending = this.pending;
    this.pending = [];
    const result = await feed.watch(pending.map(({ target }) => target));
    if (result !== null) await this.waitForZxid(result.zxid);
    pending.forEach(({ answer }, index) =>
      answer(result === null ? undefined : (result.stats[index] ?? null)),
    );
  }

  /** Waits until the console's member has this transaction. Without a connection, no stale read is possible. */
  private async waitForZxid(zxid: bigint): Promise<void> {
    const client = this.session.use();
    if (client.lastZxid >= zxid) return;
    await asPurpose(this.session.settings.id, 'live', () => client.sync('/')).catch(() => undefined);
  }

  /** Calls `report` with each permitted change in order, and then `missed` if some were lost. */
  deliver(
    changes: readonly FeedChange[],
    isNamed: (path: string) => boolean,
    report: (change: FeedChange) => void,
    isMissed: boolean,
    missed: () => void,
  ): void {
    const result = this.delivery.then(async () => {
      const newest = changes.flatMap(({ zxids }) => zxids).reduce((a, b) => (a > b ? a : b), 0n);
      if (newest > 0n) await this.waitForZxid(newest);
      for (const change of changes) {
        const { path, acl, stat } = change;
        // As with a ZooKeeper watch, a subscriber that names a znode is notified regardless of its ACL.
        if (acl === null || isNamed(path) || (await this.readable.allows(path, acl, stat !== null)))
          report(change);
      }
      if (isMissed) missed();
    });
    this.delivery = result.catch((error: unknown) => {
      consoleHost().log.error(
        { event: 'changesNotTold', err: error },
        'recorded changes could not be delivered',
      );
      missed();
    });
  }
}
