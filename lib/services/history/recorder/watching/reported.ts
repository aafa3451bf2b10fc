import type { WatchEvent } from '@/lib/client/session-client';
import { toleranceMs } from '@/lib/data/history/leader-clock';

/**
 * The znodes that watches reported and that have not been read yet. Each waits in the queue of every root that needs it,
 * and the queues are served in turn. A busy znode waits longer. Pure.
 */

/** All events of one znode since it was last read. */
export interface Reported {
  readonly count: number;
  readonly first: WatchEvent['type'];
  readonly last: WatchEvent['type'];
  readonly creations: number;
  readonly deletions: number;
  readonly writes: number;
  /** The writes since the last creation or deletion. Null without either. */
  readonly writesOfNew: number | null;
  /** The zxids of the first change and of a deletion, if members report them. */
  readonly firstZxid: bigint;
  readonly deletedBy: bigint;
  /** A lower bound for the time of the first change. */
  readonly earliestMs: number;
  /** When the last event arrived. */
  readonly lastMs: number;
  /** The sequence number of the first event. It is 0 if a list found the change, because later ones may precede it. */
  readonly order: number;
}

/** The events that arrive during a read, each with the session's last zxid at that time. */
interface OpenRead {
  readonly lastZxid: () => bigint;
  readonly events: { readonly event: Reported; readonly afterZxid: bigint }[];
  isForced: boolean;
}

/** In the long run a znode is read once in this time, and once more for each `costBytes` of its reply. */
const costMs = 200;
const costBytes = 65_536;
/** A znode that was quiet can be read this far ahead of that pace. */
const creditMs = 4_000;

function joined(first: Reported | undefined, later: Reported): Reported {
  if (first === undefined) return later;
  // A new connection repeats a deletion for each kind of watch, and a list repeats the creation of a watched znode.
  if (later.first === first.last && later.writes === 0) return first;
  return {
    ...first,
    last: later.last,
    writesOfNew: later.writesOfNew ?? (first.writesOfNew === null ? null : first.writesOfNew + later.writes),
    count: first.count + later.count,
    creations: first.creations + later.creations,
    deletions: first.deletions + later.deletions,
    writes: first.writes + later.writes,
    deletedBy: later.deletedBy || first.deletedBy,
    lastMs: later.lastMs,
  };
}

/** Returns how many of the events that arrived during a read its reply includes. `zxid` is null if it found no znode. */
function includedCount({ events }: OpenRead, zxid: bigint | null): number {
  // An event precedes every reply that includes its change, and a reply raises the session's last zxid to its own.
  if (zxid !== null) return events.filter(({ afterZxid }) => afterZxid < zxid).length;
  const deleted = events.findLastIndex(({ event }) => event.deletions > 0);
  const created = events.findIndex(({ event }, index) => index > deleted && event.creations > 0);
  return created < 0 ? events.length : created;
}

export class ReportedZnodes {
  /** `reported` is null for a znode that must be read although no event reported it. `place` only grows. */
  private readonly waiting = new Map<
    string,
    { reported: Reported | null; place: number; owners: object[] }
  >();
  /** The queue whose turn it is comes first. None is empty. */
  private readonly queues = new Map<object, Set<string>>();
  lastPlace = 0;
  /** The monotonic time until which earlier reads have used up each znode's pace. */
  private readonly spent = new Map<string, number>();
  private readonly open = new Map<string, OpenRead>();
  private events = 0;
  /** Events arrive in the order of their changes, so the time of one change is a lower bound for all later ones. */
  private dated = { order: 0, atMs: 0 };

  /** `unmarkedMs` returns the earliest time of the missed changes that no gap marks yet. */
  constructor(
    private readonly ownersOf: (path: string) => object[],
    private readonly unmarkedMs: () => number = () => Infinity,
  ) {}

  get size(): number {
    return this.waiting.size;
  }

  /** The time of the newest change whose time is known exactly, and before which nothing is missing. */
  get datedMs(): number {
    return Math.min(this.dated.atMs, this.unmarkedMs());
  }

  get firstPlace(): number {
    return this.waiting.values().next().value?.place ?? Infinity;
  }

  sizeOf(owner: object): number {
    return this.queues.get(owner)?.size ?? 0;
  }

  /** A lower bound for the time of the changes that wait, in one queue or in all. */
  oldestMs(owner?: object): number {
    for (const path of owner === undefined ? this.waiting.keys() : (this.queues.get(owner) ?? [])) {
      const { reported } = this.waiting.get(path)!;
      if (reported !== null) return reported.earliestMs;
    }
    return Infinity;
  }

  private set(path: string, reported: Reported | null): void {
    const place = this.waiting.get(path)?.place ?? (this.lastPlace += 1);
    const owners = [...new Set([...(this.waiting.get(path)?.owners ?? []), ...this.ownersOf(path)])];
    if (owners.length === 0) owners.push(this);
    this.waiting.set(path, { reported, place, owners });
    for (const owner of owners) this.queues.getOrInsert(owner, new Set()).add(path);
  }

  private delete(path: string): void {
    for (const owner of this.waiting.get(path)?.owners ?? [])
      if (this.queues.get(owner)?.delete(path) === true && this.sizeOf(owner) === 0)
        this.queues.delete(owner);
    this.waiting.delete(path);
  }

  /** Empties one queue. The znodes that wait in another stay there. */
  drop(owner: object): void {
    for (const path of this.queues.get(owner) ?? []) {
      const entry = this.waiting.get(path)!;
      entry.owners = entry.owners.filter((one) => one !== owner);
      if (entry.owners.length === 0) this.waiting.delete(path);
    }
    this.queues.delete(owner);
  }

  has(path: string): boolean {
    return this.waiting.has(path);
  }

  paths(): Iterable<string> {
    return this.waiting.keys();
  }

  add({ type, path, zxid }: WatchEvent, nowMs: number, listedFromMs?: number): void {
    const event = {
      count: 1,
      first: type,
      last: type,
      creations: Number(type === 'NodeCreated'),
      deletions: Number(type === 'NodeDeleted'),
      writes: Number(type === 'NodeDataChanged'),
      writesOfNew: type === 'NodeDataChanged' ? null : 0,
      firstZxid: zxid ?? 0n,
      deletedBy: type === 'NodeDeleted' ? (zxid ?? 0n) : 0n,
      earliestMs: listedFromMs ?? nowMs - toleranceMs,
      lastMs: nowMs,
      order: listedFromMs === undefined ? (this.events += 1) : 0,
    };
    this.set(path, joined(this.waiting.get(path)?.reported ?? undefined, event));
    const read = this.open.get(path);
    read?.events.push({ event, afterZxid: read.lastZxid() });
  }

  /** Call this after the clock was set back. */
  forgetTime(): void {
    this.dated = { ...this.dated, atMs: 0 };
  }

  forceRead(path: string): void {
    if (!this.waiting.has(path)) this.set(path, null);
    const read = this.open.get(path);
    if (read !== undefined) read.isForced = true;
  }

  /** Takes turns among the queues for their oldest znodes whose pace allows a read at this monotonic time. */
  next(count: number, atMs: number): string[] {
    const paths = new Set<string>();
    const turns = [...this.queues].map(([owner, queue]) => ({ owner, queue, left: queue.values() }));
    // A queue that is served goes to the end of both lists.
    for (const turn of turns) {
      if (paths.size === count) break;
      let path = turn.left.next().value;
      while (path !== undefined && (this.spent.get(path) ?? 0) - creditMs > atMs)
        path = turn.left.next().value;
      if (path === undefined) continue;
      paths.add(path);
      turns.push(turn);
      this.queues.delete(turn.owner);
      this.queues.set(turn.owner, turn.queue);
    }
    return [...paths].sort((one, other) => this.waiting.get(one)!.place - this.waiting.get(other)!.place);
  }

  /** Counts a read toward the znode's pace. */
  charge(path: string, bytes: number, atMs: number): void {
    const from = Math.min(Math.max(this.spent.get(path) ?? 0, atMs), atMs + creditMs);
    this.spent.set(path, from + costMs * (1 + bytes / costBytes));
  }

  forgetCharges(atMs: number): void {
    for (const [path, untilMs] of this.spent) if (untilMs <= atMs) this.spent.delete(path);
  }

  /**
   * Removes the events of a znode. A read passes the session's `lastZxid`, and calls the result with the zxid of its
   * reply. It then also gets the events that arrived in between and that the reply includes, so that none counts twice.
   */
  take(path: string, lastZxid?: () => bigint): (zxid?: bigint | null) => Reported | null {
    const first = this.waiting.get(path)?.reported ?? undefined;
    this.delete(path);
    if (lastZxid === undefined) return () => first ?? null;
    const read: OpenRead = { lastZxid, events: [], isForced: false };
    this.open.set(path, read);
    return (zxid = null) => {
      this.open.delete(path);
      const events = read.events.map(({ event }) => event);
      const count = includedCount(read, zxid);
      const later = events.slice(count).reduce<Reported | undefined>(joined, undefined);
      if (later !== undefined || read.isForced) this.set(path, later ?? null);
      else this.delete(path);
      const all = events.slice(0, count).reduce(joined, first);
      if (all === undefined) return null;
      const { order, atMs } = this.dated;
      return order < all.order && atMs > all.earliestMs
        ? { ...all, earliestMs: Math.min(atMs, all.lastMs) }
        : all;
    };
  }

  /** Call this when reads have failed. */
  closeReads(): void {
    this.open.clear();
  }

  date({ order }: Reported, atMs: number): void {
    if (order > this.dated.order) this.dated = { order, atMs };
  }

  clear(): void {
    this.waiting.clear();
    this.queues.clear();
  }
}
