import type { SimNetwork } from './network';
import { Random } from './random';

/** Virtual time: events run in order of their time, then of their creation. Nothing else advances the clock. */

interface Event {
  readonly atMs: number;
  readonly order: number;
  readonly run: () => void;
  isCancelled: boolean;
}

export interface Timer {
  cancel(): void;
}

/** A failure that a run has found. It is reported together with the seed. */
export class Violation extends Error {
  override readonly name = 'Violation';
}

/** A hundred times as many events as a normal run needs. */
const eventsMax = 3_000_000;

/**
 * Only higher seeds interrupt events, so that the lower ones keep finding their planted bugs.
 *
 * With those, members run out of their time budget at random points.
 */
const uninterruptedSeedMax = 100_000;

export class World {
  nowMs = 0;
  readonly random: Random;
  /** Set by an event that may have settled a promise. */
  hasPromises = false;
  network!: SimNetwork;
  /** The event trace, for replaying a seed. */
  readonly trace: string[] = [];
  private readonly heap: Event[] = [];
  private made = 0;
  private ran = 0;

  constructor(
    readonly seed: number,
    private readonly isTracing: boolean,
  ) {
    this.random = new Random(seed);
  }

  /** Whether the current event of a member has used up its time. */
  interrupts(): boolean {
    return this.seed > uninterruptedSeedMax && this.random.chance(0.2);
  }

  log(line: () => string): void {
    if (this.isTracing) this.trace.push(`${this.nowMs.toFixed(3).padStart(10)} ${line()}`);
  }

  fail(message: string): never {
    throw new Violation(message);
  }

  after(ms: number, run: () => void): Timer {
    if (Number.isNaN(ms)) throw new Error('a timer without a time');
    const event: Event = { atMs: this.nowMs + Math.max(ms, 0), order: this.made++, run, isCancelled: false };
    this.push(event);
    return {
      cancel() {
        event.isCancelled = true;
      },
    };
  }

  /** Runs events until `untilMs`, or until `done` returns true. */
  run(untilMs: number, done: () => boolean = () => false): boolean {
    for (;;) {
      const next = this.heap[0];
      if (next === undefined || next.atMs > untilMs) {
        this.nowMs = Math.max(this.nowMs, untilMs);
        return done();
      }
      this.pop();
      if (next.isCancelled) continue;
      this.ran += 1;
      if (this.ran > eventsMax) this.fail(`more than ${eventsMax} events: something goes round in circles`);
      this.nowMs = next.atMs;
      next.run();
      if (done()) return true;
    }
  }

  /** Like `run`, but lets settled promises run their callbacks after each event. */
  async play(untilMs: number, done: () => boolean = () => false): Promise<boolean> {
    for (;;) {
      if (this.hasPromises) await new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)));
      this.hasPromises = false;
      const isDone = this.run(untilMs, () => this.hasPromises || done());
      if (!this.hasPromises) return isDone;
    }
  }

  private isBefore(a: Event, b: Event): boolean {
    return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
  }

  private push(event: Event): void {
    const { heap } = this;
    let at = heap.push(event) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!this.isBefore(event, heap[parent]!)) break;
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = event;
  }

  private pop(): void {
    const { heap } = this;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let at = 0;
    for (;;) {
      let child = at * 2 + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && this.isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      if (!this.isBefore(heap[child]!, last)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = last;
  }
}
