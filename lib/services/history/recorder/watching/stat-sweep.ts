import 'server-only';
import type { ZooKeeperClient } from '@/lib/client/client';
import { clock } from '@/lib/config/clock';
import { isKeeperError } from '@/lib/protocol/errors';
import { pacesOf } from '@/lib/services/core/clusters/paces';
import type { ScanParts } from './parts';
import { readBatchSize } from './watch-reads';

/**
 * Reads the Stats of watched znodes in turn. No event reports a new ACL, and newer members report nothing at all of a
 * znode that the console may no longer read.
 */

/** Each round also reads all watched paths themselves. */
const znodesPerRound = 300;

export class StatSweep {
  private left: string[] = [];

  constructor(private readonly parts: ScanParts) {}

  /** Queues a read of each znode whose ACL or existence has changed. */
  async round(client: ZooKeeperClient, isOver: () => boolean): Promise<void> {
    const { cluster, roots } = this.parts;
    const own = roots.all.filter(({ isUnlimited }) => !isUnlimited);
    if (this.left.length === 0)
      this.left = [...new Set(own.flatMap(({ sizes, hidden }) => [...sizes.keys(), ...hidden]))];
    const paths = [...new Set([...own.map(({ path }) => path), ...this.left.splice(0, znodesPerRound)])];
    for (let at = 0; at < paths.length && !isOver(); at += readBatchSize) {
      const batch = paths.slice(at, at + readBatchSize);
      await pacesOf(cluster).scans.wait(batch.length);
      await Promise.all(batch.map((path) => this.check(client, path, isOver)));
    }
  }

  private async check(client: ZooKeeperClient, path: string, isOver: () => boolean): Promise<void> {
    const { roots, reads } = this.parts;
    const covering = roots.covering(path);
    if (covering.length === 0) return;
    for (const root of covering) root.countReads(1, clock.now());
    const isHidden = covering.some(({ hidden }) => hidden.has(path));
    try {
      const { value } = await client.exists(path);
      if (isOver()) return;
      if (isHidden || (value === null && roots.holds(path))) reads.waiting.forceRead(path);
      else if (value !== null) reads.check(path, value);
    } catch (error) {
      if (!isKeeperError(error, 'NOAUTH')) throw error;
      if (!isHidden) reads.waiting.forceRead(path);
    }
  }
}
