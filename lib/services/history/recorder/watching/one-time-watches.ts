import 'server-only';
import { watchLimits } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchEvent } from '@/lib/client/session-client';
import type { Pacer } from '@/lib/data/subtree/pace';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import type { Root, Roots } from './roots';

/**
 * Finds the znodes that no recursive watch covers, by lists with one-time watches. A child that comes and goes between two
 * lists shows only in its parent's `cversion`.
 */

const batchSize = 32;
const tooMany = { limit: watchLimits.oneTimeZnodes, unit: 'znodes', isShared: false } as const;

interface ChildList {
  readonly czxid: bigint;
  readonly cversion: number;
  readonly names: ReadonlySet<string>;
  /** The children whose deletion was reported since this list. */
  readonly deleted: Set<string>;
}

export interface Relisted {
  /** The children that no root has yet. */
  readonly added: readonly string[];
  /** False if there was no earlier list, so that they may be old. */
  readonly areNew: boolean;
  /** The number of creations and deletions that left no other trace. */
  readonly missed: number;
  readonly bytes: number;
}

export interface ScannedZnode {
  readonly path: string;
  /** Null if the console may not read it. */
  readonly stat: Stat | null;
}

const unchanged: Relisted = { added: [], areNew: false, missed: 0, bytes: 0 };

const listOf = (
  { czxid, cversion }: Pick<Stat, 'czxid' | 'cversion'>,
  names: readonly string[],
): ChildList => ({
  czxid,
  cversion,
  names: new Set(names),
  deleted: new Set(),
});

function unlessUnreadable(error: unknown): null {
  if (isKeeperError(error, 'NONODE') || isKeeperError(error, 'NOAUTH')) return null;
  throw error;
}

export class OneTimeWatches {
  private readonly lists = new Map<string, ChildList>();
  private readonly tooLong = new Set<string>();

  constructor(private readonly roots: Roots) {}

  /** Call this on each new connection. */
  reset(): void {
    this.lists.clear();
    this.tooLong.clear();
  }

  /** Call this after a root was removed, or got a recursive watch. */
  dropUnused(): void {
    for (const path of this.lists.keys()) if (!this.roots.needsList(path)) this.lists.delete(path);
  }

  /** Whether a change of the znode's children must be followed by a list. */
  follows(path: string): boolean {
    return !this.tooLong.has(path) && this.roots.needsList(path);
  }

  onEvent({ type, path }: WatchEvent): void {
    if (type === 'NodeDeleted') this.lists.get(parentPath(path))?.deleted.add(nodeName(path));
  }

  /** Notes the read of a znode. Returns whether its children must be listed. */
  onRead(path: string, stat: Stat | null, isNew: boolean): boolean {
    if (stat?.czxid === this.lists.get(path)?.czxid) return false;
    this.lists.delete(path);
    if (stat === null || !this.mayList(path, stat.numChildren)) return false;
    if (isNew) this.lists.set(path, listOf({ czxid: stat.czxid, cversion: 0 }, []));
    return true;
  }

  /** Each change of a list needs all of it again, so a long one is not watched. */
  private mayList(path: string, children: number): boolean {
    if (!this.roots.needsList(path)) return false;
    this.tooLong.delete(path);
    if (children < watchLimits.oneTimeZnodes) return true;
    this.tooLong.add(path);
    for (const root of this.roots.covering(joinPath(path, 'child'))) root.exceed(tooMany);
    return false;
  }

  /** Lists the children of a znode, and sets its watch again. */
  async relist(client: ZooKeeperClient, path: string): Promise<Relisted> {
    if (!this.roots.needsList(path)) return unchanged;
    const known = this.lists.get(path);
    const deleted = [...(known?.deleted ?? [])];
    const listed = (await client.getChildren(path, true).catch(unlessUnreadable))?.value;
    if (listed === undefined) return unchanged;
    const { children, stat } = listed;
    const list = listOf(stat, children);
    if (this.mayList(path, children.length)) this.lists.set(path, list);
    else this.lists.delete(path);
    const added = children.map((name) => joinPath(path, name)).filter((child) => this.admit(child));
    const bytes = children.reduce((sum, name) => sum + name.length, 0);
    if (known === undefined) return { ...unchanged, added, bytes };
    const before = known.czxid === stat.czxid ? known : listOf({ ...stat, cversion: 0 }, []);
    const kept = children.filter((name) => before.names.has(name)).length;
    const replaced = deleted.filter((name) => before.names.has(name) && list.names.has(name)).length;
    const explained = children.length + before.names.size - 2 * kept + 2 * replaced;
    return { added, areNew: true, missed: Math.max(0, stat.cversion - before.cversion - explained), bytes };
  }

  /** Returns whether the znode is new to all roots, and fits one of them. */
  private admit(path: string): boolean {
    const { roots } = this;
    if (roots.hasRecursiveWatch(path) || roots.holds(path)) return false;
    const covering = roots.covering(path);
    if (covering.some(({ hidden }) => hidden.has(path))) return false;
    return covering.filter((root) => roots.admit(root, path, 0)).length > 0;
  }

  /** Yields the znodes of a root, parents first, and sets their watches. */
  async *scan(client: ZooKeeperClient, root: Root, pace: Pacer): AsyncGenerator<readonly ScannedZnode[]> {
    const waiting = [root.path];
    while (waiting.length > 0) {
      const paths = waiting.splice(0, batchSize);
      await pace.wait(paths.length * 2);
      const visits = paths.map(async (path) => {
        const stat = await this.statOf(client, path);
        if (stat === undefined) return [];
        if (stat === null || (path !== root.path && root.depth <= 1) || root.depth === 0)
          return { path, stat };
        const list = await this.list(client, path, stat);
        for (const name of list?.names ?? []) waiting.push(joinPath(path, name));
        return { path, stat: list?.stat ?? stat };
      });
      yield (await Promise.all(visits)).flat();
    }
  }

  /** Returns undefined if the znode does not exist. */
  private async statOf(client: ZooKeeperClient, path: string): Promise<Stat | null | undefined> {
    const answer = await client.exists(path, !this.roots.hasRecursiveWatch(path)).catch(unlessUnreadable);
    return answer && (answer.value ?? undefined);
  }

  /** Keeps a list that another root already watches, because replacing it would hide that root's changes. */
  private async list(client: ZooKeeperClient, path: string, stat: Stat) {
    const known = this.lists.get(path);
    if (known !== undefined) return { names: known.names, stat };
    if (!this.mayList(path, stat.numChildren)) return null;
    const listed = (await client.getChildren(path, true).catch(unlessUnreadable))?.value;
    if (listed !== undefined && !this.lists.has(path))
      this.lists.set(path, listOf(listed.stat, listed.children));
    return listed && { names: listed.children, stat: listed.stat };
  }
}
