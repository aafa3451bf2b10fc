import 'server-only';
import pMap from 'p-map';
import { lockChildrenMax, scanFoundMax, scanNodesMax } from '@/lib/api/locks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { type HeldLock } from './model/deadlocks';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { isTooLongList } from '@/lib/services/core/clusters/long-lists';
import { readQueues } from './read-queues';

/**
 * Searches for locks below a znode, breadth first. Each child list is read once. Ephemerals have no children, and only
 * children with a recipe's name are examined individually.
 */

/** Low, because the scan is not urgent. */
const concurrency = 8;
const entriesMax = 200;

export interface ScanProgress {
  read: number;
  left: number;
  skipped: number;
  limited: boolean;
  readonly found: HeldLock[];
}

export class LockScan {
  readonly progress: ScanProgress = { read: 0, left: 0, skipped: 0, limited: false, found: [] };
  private level: string[];

  constructor(
    private readonly client: ZooKeeperClient,
    path: string,
    private readonly cancelled: () => boolean,
  ) {
    this.level = [path];
  }

  async run(): Promise<void> {
    while (this.level.length > 0 && !this.shouldStop()) {
      const paths = this.level;
      const below: string[] = [];
      let begun = 0;
      const visit = async (path: string): Promise<void> => {
        if (this.shouldStop()) return;
        begun += 1;
        this.progress.left = paths.length - begun + below.length;
        for (const child of await this.scanNode(path)) below.push(child);
      };
      await pMap(paths, visit, { concurrency });
      this.level = below;
      this.progress.left = paths.length - begun + below.length;
    }
  }

  private shouldStop(): boolean {
    if (this.cancelled()) return true;
    const { read, found } = this.progress;
    this.progress.limited ||= read >= scanNodesMax || found.length >= scanFoundMax;
    return this.progress.limited;
  }

  /** Reads one child list, and returns the children that may contain locks. */
  private async scanNode(path: string): Promise<string[]> {
    this.progress.read += 1;
    try {
      const { value: stat } = await this.client.exists(path);
      if (stat === null || stat.numChildren === 0) return [];
      if (stat.numChildren > lockChildrenMax) {
        this.progress.skipped += 1;
        return [];
      }
      const { children } = (await this.client.getChildren(path)).value;
      const { queues, parents } = await readQueues(this.client, path, children, entriesMax);
      for (const queue of queues) this.progress.found.push({ path, queue });
      const queued = new Set(queues.flatMap(({ entries }) => entries.map(({ name }) => name)));
      const plain = children.filter((name) => !queued.has(name) && !/\d{10}$/.test(name));
      return [...new Set([...plain, ...parents])]
        .map((name) => joinPath(path, name))
        // System znodes contain no locks.
        .filter((child) => !this.client.isSystem(child));
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return [];
      if (!isKeeperError(error, 'NOAUTH') && !isTooLongList(error)) throw error;
      this.progress.skipped += 1;
      return [];
    }
  }
}
