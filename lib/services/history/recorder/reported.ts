import type { WatchEvent } from '@/lib/client/session-client';
import { toleranceMs } from '@/lib/data/history/leader-clock';

/** The queue of znodes that watches reported and that have not been read yet. Pure. */

/** All events of one znode since it was last read. */
export interface Reported {
  readonly count: number;
  readonly hasCreation: boolean;
  /** The zxid of a deletion, if members report it. */
  readonly deletedBy: bigint;
  /** A lower bound for the time of the first change. */
  readonly earliestMs: number;
  /** When the last event arrived. */
  readonly lastMs: number;
  /** The sequence number of the first event. */
  readonly order: number;
}

function joined(first: Reported | undefined, later: Reported): Reported {
  if (first === undefined) return later;
  return {
    ...first,
    count: first.count + later.count,
    hasCreation: first.hasCreation || later.hasCreation,
    deletedBy: later.deletedBy || first.deletedBy,
    lastMs: later.lastMs,
  };
}

export class ReportedZnodes {
  /** Null for a znode that must be read although no event reported it. */
  private readonly waiting = new Map<string, Reported | null>();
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

  add({ type, path, zxid }: WatchEvent, nowMs: number): void {
    const event = {
      count: 1,
      hasCreation: type === 'NodeCreated',
      deletedBy: type === 'NodeDeleted' ? (zxid ?? 0n) : 0n,
      earliestMs: nowMs - toleranceMs,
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

  next(count: number): string[] {
    const paths: string[] = [];
    for (const path of this.waiting.keys()) if (paths.push(path) === count) break;
    return paths;
  }

  /** Call this before the read, and the result after it: the reply may include events that arrive in between. */
  take(path: string): () => Reported | null {
    const first = this.waiting.get(path) ?? undefined;
    this.waiting.delete(path);
    return () => {
      const later = this.waiting.get(path) ?? null;
      const all = later === null ? first : joined(first, { ...later, hasCreation: false });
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
