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

interface Asked {
  readonly target: WatchTarget;
  readonly answer: (stat: Stat | null | undefined) => void;
}

export class RecordedZnodes {
  private asked: Asked[] = [];
  private telling: Promise<void> = Promise.resolve();
  private readonly readable: ReadableAcls;

  constructor(private readonly session: ClusterSession) {
    this.readable = new ReadableAcls(session);
  }

  /** Returns the Stat after which the feed reports every change, or undefined if it has ended. Calls are batched. */
  watch(feed: ChangeFeed, target: WatchTarget): Promise<Stat | null | undefined> {
    return new Promise((answer) => {
      this.asked.push({ target, answer });
      if (this.asked.length === 1) setImmediate(() => void this.ask(feed));
    });
  }

  private async ask(feed: ChangeFeed): Promise<void> {
    const asked = this.asked;
    this.asked = [];
    const told = await feed.watch(asked.map(({ target }) => target));
    if (told !== null) await this.reach(told.zxid);
    asked.forEach(({ answer }, index) => answer(told === null ? undefined : (told.stats[index] ?? null)));
  }

  /** Waits until the console's member has this transaction. Without a connection, no stale read is possible. */
  private async reach(zxid: bigint): Promise<void> {
    const client = this.session.use();
    if (client.lastZxid >= zxid) return;
    await asPurpose(this.session.settings.id, 'live', () => client.sync('/')).catch(() => undefined);
  }

  /** Calls `report` with each permitted change in order, and then `missed` if some were lost. */
  pass(
    changes: readonly FeedChange[],
    isNamed: (path: string) => boolean,
    tell: (change: FeedChange) => void,
    isMissed: boolean,
    missed: () => void,
  ): void {
    const told = this.telling.then(async () => {
      const newest = changes.flatMap(({ zxids }) => zxids).reduce((a, b) => (a > b ? a : b), 0n);
      if (newest > 0n) await this.reach(newest);
      for (const change of changes) {
        const { path, acl, stat } = change;
        // As with a ZooKeeper watch, a subscriber that names a znode is notified regardless of its ACL.
        if (acl === null || isNamed(path) || (await this.readable.allows(path, acl, stat !== null)))
          tell(change);
      }
      if (isMissed) missed();
    });
    this.telling = told.catch((error: unknown) => {
      consoleHost().log.error(
        { event: 'changesNotTold', err: error },
        'recorded changes could not be delivered',
      );
      missed();
    });
  }
}
