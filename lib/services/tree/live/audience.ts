import type { WatchTarget, ZnodeEvent } from '@/lib/api/live';
import { parentPath } from '@/lib/protocol/path';
import type { RingEntry } from './event-ring';
import { StreamQueue } from './stream-queue';

/**
 * Routes events to subscribers. An event's cost depends on its path's depth and the streams that watch its znode.
 * Subscribers of a subtree share one queue, so a burst is coalesced, paced and dropped once for all of them.
 */

export interface Listener {
  /** Returns the target that delivers the event. Several may cover it, but it is delivered only once. */
  readonly deliveringTarget: (event: ZnodeEvent) => WatchTarget | null;
  readonly offer: (entry: RingEntry) => void;
  readonly offerDropped: (count: number) => void;
}

const paceMs = 25;
/** The limit on events times listeners in one turn of the event loop. */
export const offersPerTurnMax = 2_000;

class SubtreeFeed {
  readonly listeners = new Set<Listener>();
  private readonly queue = new StreamQueue(() => performance.now());
  private timer: NodeJS.Timeout | null = null;

  constructor(private readonly root: string) {}

  get waitingFrom(): number {
    return this.queue.waitingFrom;
  }

  push(entry: RingEntry): void {
    this.queue.push(entry);
    if (this.timer === null) this.deliver();
  }

  private deliver(): void {
    for (let left = offersPerTurnMax; left > 0; left -= this.listeners.size) {
      const entry = this.queue.take();
      if (entry === null) break;
      const dropped = this.queue.takeDropped(false)?.count ?? 0;
      for (const listener of this.listeners) {
        if (dropped > 0) listener.offerDropped(dropped);
        const target = listener.deliveringTarget(entry.event);
        if (target?.mode === 'subtree' && target.path === this.root) listener.offer(entry);
      }
    }
    if (this.queue.size === 0) return;
    this.timer = setTimeout(() => {
      this.timer = null;
      this.deliver();
    }, paceMs);
    this.timer.unref();
  }

  stop(): void {
    if (this.timer !== null) clearTimeout(this.timer);
  }
}

export class Audience {
  private readonly nodes = new Map<string, Set<Listener>>();
  private readonly subtrees = new Map<string, SubtreeFeed>();

  join(listener: Listener, targets: readonly WatchTarget[]): void {
    for (const { mode, path } of targets) {
      if (mode === 'node') {
        this.nodes.getOrInsert(path, new Set()).add(listener);
      } else {
        this.subtrees.getOrInsertComputed(path, () => new SubtreeFeed(path)).listeners.add(listener);
      }
    }
  }

  leave(listener: Listener, targets: readonly WatchTarget[]): void {
    for (const { mode, path } of targets) {
      const feed = mode === 'subtree' ? this.subtrees.get(path) : undefined;
      const listeners = feed?.listeners ?? (mode === 'node' ? this.nodes.get(path) : undefined);
      listeners?.delete(listener);
      if (listeners?.size !== 0) continue;
      feed?.stop();
      (mode === 'node' ? this.nodes : this.subtrees).delete(path);
    }
  }

  publish(entry: RingEntry): void {
    const { path, kind } = entry.event;
    for (const listener of this.nodes.get(path) ?? []) listener.offer(entry);
    if (kind === 'childrenChanged' || this.subtrees.size === 0) return;
    for (let at = path; ; at = parentPath(at)) {
      this.subtrees.get(at)?.push(entry);
      if (at === '/') return;
    }
  }

  /** Returns the position of the oldest event that is still queued for these targets. */
  waitingFrom(targets: Iterable<WatchTarget>): number {
    let first = Infinity;
    for (const { mode, path } of targets) {
      if (mode === 'subtree') first = Math.min(first, this.subtrees.get(path)?.waitingFrom ?? Infinity);
    }
    return first;
  }

  stop(): void {
    for (const feed of this.subtrees.values()) feed.stop();
  }
}
