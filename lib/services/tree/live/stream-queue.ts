import type { DroppedEvent } from '@/lib/api/live';
import type { RingEntry } from './event-ring';

/**
 * A bounded, rate-limited queue of events for one browser. Queued events with the same path and kind are coalesced into
 * the newest. On overflow, the oldest are dropped and counted.
 */
export const eventsPerSecondMax = 50;
export const waitingMax = 1_000;
/** The number of events that may be sent at once after an idle period. */
const burstMax = 50;

export class StreamQueue {
  private readonly waiting = new Map<string, RingEntry>();
  private tokens = burstMax;
  private tokensAt: number;
  private droppedCount = 0;
  private newest = 0;
  /** The lowest position that arrived out of order. */
  private outOfOrder = Infinity;

  constructor(private readonly now: () => number) {
    this.tokensAt = now();
  }

  get size(): number {
    return this.waiting.size;
  }

  /** No queued event has a lower position. */
  get waitingFrom(): number {
    const next = this.waiting.values().next();
    return next.done === true ? Infinity : Math.min(next.value.seq, this.outOfOrder);
  }

  push(entry: RingEntry): void {
    if (this.waiting.size === 0) this.outOfOrder = Infinity;
    if (entry.seq < this.newest) this.outOfOrder = Math.min(this.outOfOrder, entry.seq);
    else this.newest = entry.seq;
    const key = `${entry.event.kind} ${entry.event.path}`;
    const before = this.waiting.get(key);
    this.waiting.delete(key);
    const folded = before === undefined ? 0 : before.event.folded + 1;
    this.waiting.set(key, folded === 0 ? entry : withFolded(entry, folded));
    if (this.waiting.size <= waitingMax) return;
    const oldest = this.waiting.keys().next().value!;
    this.waiting.delete(oldest);
    this.droppedCount += 1;
  }

  /** Returns the next event, or null if the queue is empty or the rate limit is reached. */
  take(): RingEntry | null {
    const next = this.waiting.entries().next();
    if (next.done === true || !this.takeToken()) return null;
    const [key, entry] = next.value;
    this.waiting.delete(key);
    return entry;
  }

  /** Counts events that were dropped before they reached this queue. */
  drop(count: number): void {
    this.droppedCount += count;
  }

  /** Returns the drops since the last call, to be reported before the next event. */
  takeDropped(slow: boolean): DroppedEvent | null {
    if (this.droppedCount === 0) return null;
    const dropped = { count: this.droppedCount, reason: slow ? ('slow' as const) : ('rate' as const) };
    this.droppedCount = 0;
    return dropped;
  }

  clear(): void {
    this.waiting.clear();
    this.droppedCount = 0;
  }

  private takeToken(): boolean {
    const now = this.now();
    this.tokens = Math.min(burstMax, this.tokens + ((now - this.tokensAt) / 1000) * eventsPerSecondMax);
    this.tokensAt = now;
    if (this.tokens < 1) return false;
    this.tokens -= 1;
    return true;
  }
}

function withFolded({ seq, event }: RingEntry, more: number): RingEntry {
  return { seq, event: { ...event, folded: event.folded + more } };
}
