import 'server-only';
import { watchLimits } from '@/lib/api/watch-modes';
import type { ZooKeeperClient } from '@/lib/client/client';
import type { WatchEvent } from '@/lib/client/session-client';
import { clock } from '@/lib/config/clock';
import { toleranceMs } from '@/lib/data/history/leader-clock';
import type { Pacer } from '@/lib/data/subtree/pace';
import type { Stat } from '@/lib/protocol/data';
import { isKeeperError } from '@/lib/protocol/errors';
import { isEphemeral } from '@/lib/protocol/owners';
import { joinPath, nodeName, parentPath } from '@/lib/protocol/path';
import { ChildList } from './child-list';
import type { Root, Roots } from './roots';

/**
 * Finds the znodes that no recursive watch covers, by lists with one-time watches. A child that comes and goes between two
 * lists shows only in its parent's `cversion`.
 *
 * A user's watch of a value or of children always uses one-time watches. A recursive one would report every write below
 * the znode, whereas a busy znode sends no event until it is read again.
 */

const batchSize = 32;
const tooMany = { limit: watchLimits.oneTimeZnodes, unit: 'znodes', isShared: false } as const;

export interface Relisted {
  /** The new children that no root has yet. */
  readonly created: readonly string[];
  /** Other children that must be read. */
  readonly unread: readonly string[];
  readonly bytes: number;
}

/** What the read of a znode has found. */
export interface ZnodeRead {
  readonly stat: Stat | 'hidden' | null;
  /** A lower bound for the time of its creation or deletion, if the read found one. */
  readonly createdMs: number | null;
  readonly deletedMs: number | null;
  /** It came and went since its last read. */
  readonly isBrief: boolean;
  /** A gap already marks what the read cannot know. */
  readonly isInGap: boolean;
}

export interface MissedChildren {
  readonly parent: string;
  readonly count: number;
  readonly fromMs: number;
}

export interface ScannedZnode {
  readonly path: string;
  /** Null if the console may not read it. */
  readonly stat: Stat | null;
}

const unchanged: Relisted = { created: [], unread: [], bytes: 0 };

function unlessUnreadable(error: unknown): null {
  if (isKeeperError(error, 'NONODE') || isKeeperError(error, 'NOAUTH')) return null;
  throw error;
}

export class OneTimeWatches {
  private readonly lists = new Map<string, ChildList>();
  private readonly tooLong = new Set<string>();
  /** The `czxid` of each znode that a read has found without its creation, and that has no list yet. */
  private readonly unlisted = new Map<string, bigint>();

  /** The lists that have counted more changes than reads have found. */
  private readonly owing = new Map<string, ChildList>();
  /** The children that were created or deleted before the read of their parent, which may be new too. */
  private readonly early = new Map<string, { readonly name: string; readonly czxid: bigint | null }[]>();

  constructor(
    private readonly roots: Roots,
    /** Called if children of the znode can have come and gone, and nothing can count them any more. */
    private readonly onUncounted: (parent: string, fromMs: number) => void,
    /** Whether a change of the znode's children waits for a list. */
    private readonly isStale: (parent: string) => boolean,
    /** Whether the znode waits to be read. */
    private readonly isWaiting: (path: string) => boolean,
  ) {}

  /** Call this on each new connection. Its comparison covers the changes that no list has counted. */
  reset(): void {
    for (const [path, { isOwing, countedMs }] of this.owing) if (isOwing) this.onUncounted(path, countedMs!);
    for (const all of [this.lists, this.tooLong, this.owing, this.early, this.unlisted]) all.clear();
  }

  /** Call this after a root was removed, or got a recursive watch. */
  dropUnused(): void {
    for (const [path, list] of this.lists)
      if (!this.roots.needsList(path)) this.drop(path, list.changedMs === null && !list.isOwing);
    for (const all of [this.early, this.unlisted])
      for (const path of all.keys()) if (!this.roots.needsList(path)) all.delete(path);
  }

  private drop(path: string, isComplete: boolean): void {
    const { changedMs, countedMs } = this.lists.get(path)!;
    if (!isComplete) this.onUncounted(path, countedMs ?? changedMs ?? clock.now() - toleranceMs);
    this.lists.delete(path);
    this.owing.delete(path);
  }

  /** A lower bound for the time of the changes that `takeMissed` may return. */
  get owedMs(): number {
    let earliestMs = Infinity;
    for (const list of this.owing.values())
      if (list.isOwing) earliestMs = Math.min(earliestMs, list.countedMs!);
    return earliestMs;
  }

  /** `waiting` has the znodes that wait to be read. */
  takeMissed(waiting: () => Iterable<string>): MissedChildren[] {
    if (this.owing.size === 0) return [];
    const children = new Map<string, number>();
    for (const path of waiting()) children.set(parentPath(path), (children.get(parentPath(path)) ?? 0) + 1);
    return [...this.owing].flatMap(([parent, list]) => {
      const missed = { parent, count: list.takeMissed(children.get(parent) ?? 0), fromMs: list.countedMs! };
      if (!list.isOwing && !children.has(parent)) {
        this.owing.delete(parent);
        list.countedMs = null;
      }
      return missed.count > 0 ? missed : [];
    });
  }

  /** Whether a change of the znode's children must be followed by a list. */
  follows(path: string): boolean {
    return !this.tooLong.has(path) && this.roots.needsList(path);
  }

  onChildrenChanged({ path }: WatchEvent): void {
    const list = this.lists.get(path);
    if (list !== undefined) list.changedMs ??= clock.now() - toleranceMs;
  }

  onCreated(path: string): void {
    if (path !== '/') this.lists.get(parentPath(path))?.onCreated(nodeName(path));
  }

  /** Notes the read of a znode. Returns whether its children must be listed. */
  onRead(path: string, { stat, createdMs, deletedMs, isBrief, isInGap }: ZnodeRead): boolean {
    const czxid = stat === null || stat === 'hidden' ? stat : stat.czxid;
    if (isBrief && path !== '/') this.lists.get(parentPath(path))?.onBrief(nodeName(path));
    if (path !== '/') this.onChildRead(parentPath(path), nodeName(path), czxid, createdMs !== null);
    const early = this.early.get(path) ?? [];
    this.early.delete(path);
    const known = this.lists.get(path);
    this.unlisted.delete(path);
    if (czxid === known?.czxid) {
      // The scan for another root has listed it first.
      const sinceMs = deletedMs ?? (known.beginsLate ? createdMs : null);
      if (sinceMs !== null && !isInGap) this.onUncounted(path, sinceMs);
      return false;
    }
    if (known !== undefined) this.drop(path, stat === 'hidden' || known.endsComplete);
    else if (deletedMs !== null && !isInGap && this.roots.needsList(path)) this.onUncounted(path, deletedMs);
    if (stat === null || stat === 'hidden' || !this.mayList(path, stat.numChildren)) return false;
    if (createdMs === null) {
      this.unlisted.set(path, stat.czxid);
      return true;
    }
    const list = new ChildList(
      { czxid: stat.czxid, cversion: 0, pzxid: stat.czxid },
      [],
      this.roots.isKeeper,
    );
    // An ephemeral cannot have children.
    if (!isEphemeral(stat.ephemeralOwner)) list.changedMs = createdMs;
    for (const child of early)
      if ((child.czxid ?? stat.czxid) >= stat.czxid) list.onRead(child.name, child.czxid);
    this.lists.set(path, list);
    return true;
  }

  private onChildRead(parent: string, name: string, czxid: bigint | 'hidden' | null, isNew: boolean): void {
    const list = this.lists.get(parent);
    list?.onRead(name, czxid);
    if (czxid === 'hidden' || (czxid === null ? !this.early.has(parent) : !isNew)) return;
    if ((list !== undefined && !this.isWaiting(parent)) || !this.follows(parent)) return;
    this.early.getOrInsert(parent, []).push({ name, czxid });
  }

  /** Each change of a list needs all of it again, so a long one is not watched. */
  private mayList(path: string, children: number): boolean {
    if (!this.roots.needsList(path)) return false;
    this.tooLong.delete(path);
    if (children < watchLimits.oneTimeZnodes) return true;
    this.tooLong.add(path);
    for (const root of this.roots.coveringChildren(path)) root.exceed(tooMany);
    return false;
  }

  /** Lists the children of a znode, and sets its watch again. */
  async relist(client: ZooKeeperClient, path: string): Promise<Relisted> {
    if (!this.roots.needsList(path)) return unchanged;
    const known = this.lists.get(path);
    const changedMs = known?.changedMs ?? null;
    // The next event can arrive together with the reply.
    if (known !== undefined) known.changedMs = null;
    const listed = (await client.getChildren(path, true).catch(unlessUnreadable))?.value;
    if (listed === undefined || (known?.czxid ?? this.unlisted.get(path)) !== listed.stat.czxid) {
      // The znode itself has an event, and its read begins the next list.
      if (known !== undefined) known.changedMs = changedMs ?? known.changedMs;
      return unchanged;
    }
    const { children, stat } = listed;
    const bytes = children.reduce((sum, name) => sum + name.length, 0);
    const pathsOf = (names: readonly string[]): string[] => names.map((name) => joinPath(path, name));
    if (known === undefined) {
      this.unlisted.delete(path);
      if (this.mayList(path, children.length))
        this.lists.set(path, new ChildList(stat, children, this.roots.isKeeper));
      return { created: [], unread: pathsOf(children).filter((child) => this.admit(child)), bytes };
    }
    const { added, removed } = known.update(stat, children);
    // An ignored child is never read, so the list itself explains its change.
    const isIgnored = (name: string): boolean => this.roots.covering(joinPath(path, name)).length === 0;
    for (const name of added.filter(isIgnored)) known.onRead(name, stat.pzxid);
    for (const name of removed.filter(isIgnored)) known.onRead(name, null);
    known.countedMs ??= changedMs ?? clock.now() - toleranceMs;
    this.owing.set(path, known);
    const held = pathsOf(added).filter((child) => this.roots.holds(child));
    const created = pathsOf(added).filter((child) => this.admit(child));
    for (const child of created) known.announce(nodeName(child));
    if (!this.mayList(path, children.length)) this.drop(path, true);
    return { created, unread: [...held, ...pathsOf(removed)], bytes };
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
        for (const name of list?.names ?? [])
          if (root.covers(joinPath(path, name))) waiting.push(joinPath(path, name));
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
    if (listed !== undefined && !this.lists.has(path)) {
      const list = new ChildList(listed.stat, listed.children, this.roots.isKeeper);
      if (this.isStale(path)) list.changedMs = clock.now() - toleranceMs;
      this.lists.set(path, list);
    }
    return listed && { names: listed.children, stat: listed.stat };
  }
}
