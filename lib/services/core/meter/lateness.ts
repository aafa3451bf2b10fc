/**
 * Measures how long this process was too busy to read a reply, so that a member is not blamed for that time. All
 * pending requests share one timer, which runs only while there are any.
 */

const tickMs = 25;
/** Timers are this imprecise even in an idle process. */
const jitterMs = 5;
/**
 * A turn of the event loop uses up at most this much of a deadline. Each step of a request (DNS, TCP, TLS, the reply)
 * needs a turn, so a deadline of 2 s leaves eight turns however long they take.
 */
const turnMaxMs = 250;

const stopwatches = new Set<Stopwatch>();
let timer: NodeJS.Timeout | null = null;

function tick(): void {
  const now = performance.now();
  for (const stopwatch of stopwatches) stopwatch.tick(now);
}

/** Times one piece of work. It must be stopped. */
export class Stopwatch {
  private tickedAt = performance.now();
  private stalledMs = 0;
  private lastStallMs = 0;
  private leftMs: number;
  private hasExpired = false;
  /** Called when the deadline has passed. */
  onExpired: (() => void) | null = null;

  constructor(deadlineMs = Infinity) {
    this.leftMs = deadlineMs;
    stopwatches.add(this);
    timer ??= setInterval(tick, tickMs);
  }

  get isExpired(): boolean {
    return this.hasExpired;
  }

  /** The total time for which the event loop was stalled so far. */
  get lateMs(): number {
    return Math.round(this.stalledMs + stallOf(performance.now() - this.tickedAt));
  }

  /** The part of `lateMs` since the tick before the last. A reply that had arrived earlier would have been read. */
  get recentLateMs(): number {
    return this.lastStallMs + stallOf(performance.now() - this.tickedAt);
  }

  tick(now: number): void {
    const turnMs = now - this.tickedAt;
    this.tickedAt = now;
    this.lastStallMs = stallOf(turnMs);
    this.stalledMs += this.lastStallMs;
    this.leftMs -= Math.min(turnMs, turnMaxMs);
    if (this.leftMs > 0 || this.hasExpired) return;
    this.hasExpired = true;
    this.onExpired?.();
  }

  stop(): void {
    this.onExpired = null;
    stopwatches.delete(this);
    if (stopwatches.size > 0 || timer === null) return;
    clearInterval(timer);
    timer = null;
  }
}

const stallOf = (turnMs: number): number => (turnMs > tickMs + jitterMs ? turnMs - tickMs : 0);
