import 'server-only';
import pMap from 'p-map';
import { lockChildrenMax, scanFoundMax, scanNodesMax } from '@/lib/api/locks';
import type { ZooKeeperClient } from '@/lib/client/client';
import { walkTree, type TreeReader, type WalkedZnode } from '@/lib/data/subtree/walk';
import { type HeldLock } from './model/deadlocks';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath } from '@/lib/protocol/path';
import { isTooLongList } from '@/lib/services/core/clusters/long-lists';
import { readQueues } from './read-queues';

/**
 * Searches for locks below a znode. It walks one level at a time, so that a deep subtree cannot use up the limit before
 * the locks beside it are found. Each child list is read once, and only children with a recipe's name are examined.
 */

/** Low, because the scan is not urgent. */
const concurrency = 8;
const entriesMax = 200;

export interface ScanProgress {
  read: number;
  left: number;
  skipped: number;
  limited: boolean;
  missing: boolean;
  readonly found: HeldLock[];
}

export class LockScan {
  readonly progress: ScanProgress = {
    read: 0,
    left: 0,
    skipped: 0,
    limited: false,
    missing: false,
    found: [],
  };

  constructor(
    private readonly reader: TreeReader,
    private readonly path: string,
    private readonly cancelled: () => boolean,
  ) {}

  async run(): Promise<void> {
    let level = [this.path];
    while (level.length > 0 && !this.shouldStop()) level = await this.scanLevel(level);
  }

  /** Returns the paths of the next level. */
  private async scanLevel(paths: readonly string[]): Promise<string[]> {
    const { progress } = this;
    const below: string[] = [];
    const readAtEnd = progress.read + paths.length;
    let isCut = false;
    const visit = async (node: WalkedZnode): Promise<void> => {
      isCut ||= this.shouldStop();
      if (isCut) return;
      progress.read += 1;
      for (const child of await this.scanNode(node)) below.push(child);
      progress.left = readAtEnd - progress.read + below.length;
    };
    for await (const nodes of walkTree(this.reader, paths, { depth: 0 })) {
      await pMap(nodes, visit, { concurrency });
      if (isCut) return [];
    }
    // The walk leaves out the znodes that no longer exist.
    progress.missing = progress.read === 0 && !this.cancelled();
    progress.read = readAtEnd;
    progress.left = below.length;
    return below;
  }

  private shouldStop(): boolean {
    if (this.cancelled()) return true;
    const { read, found } = this.progress;
    this.progress.limited ||= read >= scanNodesMax || found.length >= scanFoundMax;
    return this.progress.limited;
  }

  private async scanNode({ path, stat }: WalkedZnode): Promise<string[]> {
    if (stat === null || stat.numChildren > lockChildrenMax) this.progress.skipped += 1;
    else if (stat.numChildren > 0) return this.reader.run((client) => this.scanChildren(client, path));
    return [];
  }

  /** Reads one child list, and returns the children that may contain locks. */
  private async scanChildren(client: ZooKeeperClient, path: string): Promise<string[]> {
    try {
      const { children } = (await client.getChildren(path)).value;
      const { queues, parents } = await readQueues(client, path, children, entriesMax);
      for (const queue of queues) this.progress.found.push({ path, queue });
      const queued = new Set(queues.flatMap(({ entries }) => entries.map(({ name }) => name)));
      const plain = children.filter((name) => !queued.has(name) && !/\d{10}$/.test(name));
      return [...new Set([...plain, ...parents])]
        .map((name) => joinPath(path, name))
        // System znodes contain no locks.
        .filter((child) => !client.isSystem(child));
    } catch (error) {
      if (isKeeperError(error, 'NONODE')) return [];
      if (!isKeeperError(error, 'NOAUTH') && !isTooLongList(error)) throw error;
      this.progress.skipped += 1;
      return [];
    }
  }
}
