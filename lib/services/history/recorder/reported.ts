import type { WatchEvent } from '@/lib/client/session-client';
import { toleranceMs } from '@/lib/data/history/leader-clock';

/** The znodes that watches reported and that wait to be read. Pure. */

/** All events of one znode since it was last read. */
export interface Reported {
  readonly count: number;
  readonly hasCreation: boolean;
  /** The transaction of a deletion, where members report it. */
  readonly deletedBy: bigint;
  /** The first of these changes was not made before this. */
  readonly earliestMs: number;
  /** When the last event came. */
  readonly lastMs: number;
  /** The place of the first event among all. */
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
  /** Null for one that is to be read though nothing reported it. */
  private readonly waiting = new Map<string, Reported | null>();
  private events = 0;
  /** Events come in the order of their changes, so the time of one change is a bound for all later ones. */
  private dated = { order: 0, atMs: 0 };

  get size(): number {
    return this.waiting.size;
  }

  /** The time of the newest change that is known exactly. */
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

  suspect(path: string): void {
    if (!this.waiting.has(path)) this.waiting.set(path, null);
  }

  next(count: number): string[] {
    const paths: string[] = [];
    for (const path of this.waiting.keys()) if (paths.push(path) === count) break;
    return paths;
  }

  /** Call it before the read, and the result after it: what is reported in between may be in the answer too. */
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
