import type { WatchEvent } from '@/lib/client/session-client';
import { toleranceMs } from '@/lib/data/history/leader-clock';

/** The queue of znodes that watches reported and that have not been read yet. A busy znode waits longer. Pure. */

/** All events of one znode since it was last read. */
export interface Reported {
  readonly count: number;
  readonly first: WatchEvent['type'];
  /** Only those that arrived before the read began. */
  readonly creations: number;
  readonly deletions: number;
  readonly writes: number;
  /** The zxid of a deletion, if members report it. */
  readonly deletedBy: bigint;
  /** A lower bound for the time of the first change. */
  readonly earliestMs: number;
  /** When the last event arrived. */
  readonly lastMs: number;
  /** The sequence number of the first event. */
  readonly order: number;
}

/** In the long run a znode is read once in this time, and once more for each `costBytes` of its reply. */
const costMs = 200;
const costBytes = 65_536;
/** A znode that was quiet can be read this far ahead of that pace. */
const creditMs = 4_000;

function joined(first: Reported | undefined, later: Reported): Reported {
  if (first === undefined) return later;
  return {
    ...first,
    count: first.count + later.count,
    creations: first.creations + later.creations,
    deletions: first.deletions + later.deletions,
    writes: first.writes + later.writes,
    deletedBy: later.deletedBy || first.deletedBy,
    lastMs: later.lastMs,
  };
}

export class ReportedZnodes {
  /** Null for a znode that must be read although no event reported it. */
  private readonly waiting = new Map<string, Reported | null>();
  /** The monotonic time until which earlier reads have used up each znode's pace. */
  private readonly spent = new Map<string, number>();
  private events = 0;
  /** Events arrive in the order of their changes, so the time of one change is a lower bound for all later ones. */
  private dated = { order: 0, atMs: 0 };

  get size(): number {
    return this.waiting.size;
  }

  /** The time of the newest change whose time is known exactly. */
  get datedMs(): number {
    return this.dated.atMs;
  }

  /** A lower bound for the time of all changes that wait. */
  get oldestMs(): number {
    for (const reported of this.waiting.values()) if (reported !== null) return reported.earliestMs;
    return Infinity;
  }

  add({ type, path, zxid }: WatchEvent, nowMs: number, earliestMs = nowMs - toleranceMs): void {
    const event = {
      count: 1,
      first: type,
      creations: Number(type === 'NodeCreated'),
      deletions: Number(type === 'NodeDeleted'),
      writes: Number(type === 'NodeDataChanged'),
      deletedBy: type === 'NodeDeleted' ? (zxid ?? 0n) : 0n,
      earliestMs,
      lastMs: nowMs,
      order: (this.events += 1),
    };
    this.waiting.set(path, joined(this.waiting.get(path) ?? undefined, event));
  }

  /** Call this after the clock was set back. */
  forgetTime(): void {
    this.dated = { ...this.dated, atMs: 0 };
  }

  forceRead(path: string): void {
    if (!this.waiting.has(path)) this.waiting.set(path, null);
  }

  /** Returns the oldest znodes whose pace allows a read at this monotonic time. */
  next(count: number, atMs: number): string[] {
    const paths: string[] = [];
    for (const path of this.waiting.keys())
      if ((this.spent.get(path) ?? 0) - creditMs <= atMs && paths.push(path) === count) break;
    return paths;
  }

  /** Counts a read toward the znode's pace. */
  charge(path: string, bytes: number, atMs: number): void {
    const from = Math.min(Math.max(this.spent.get(path) ?? 0, atMs), atMs + creditMs);
    this.spent.set(path, from + costMs * (1 + bytes / costBytes));
  }

  forgetCharges(atMs: number): void {
    for (const [path, untilMs] of this.spent) if (untilMs <= atMs) this.spent.delete(path);
  }

  /** Call this before the read, and the result after it: the reply may include events that arrive in between. */
  take(path: string): () => Reported | null {
    const first = this.waiting.get(path) ?? undefined;
    this.waiting.delete(path);
    return () => {
      const later = this.waiting.get(path) ?? null;
      const all = later === null ? first : joined(first, { ...later, creations: 0 });
      if (all === undefined) return null;
      const { order, atMs } = this.dated;
      return order < all.order && atMs > all.earliestMs
        ? { ...all, earliestMs: Math.min(atMs, all.lastMs) }
        : all;
    };
  }

  date({ order }: Reported, atMs: number): void {
    if (order > this.dated.order) this.dated = { order, atMs };
  }

  clear(): void {
    this.waiting.clear();
  }
}
