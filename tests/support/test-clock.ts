// A clock for the console's services (lib/config/clock.ts) that tests can advance. It also keeps running in real time,
// because the services talk to real members meanwhile. A console's process loads it unbundled (test-clock-server.ts).
import type { Clock } from '@/lib/config/clock';

type Timer = { due: number; run: () => unknown; handle?: NodeJS.Timeout };

const key = Symbol.for('zoodeck.clock');

export class TestClock implements Clock {
  #aheadMs = 0;
  #timers = new Set<Timer>();
  #running = new Set<Promise<unknown>>();

  now() {
    return Date.now() + this.#aheadMs;
  }

  after(delayMs: number, run: Timer['run']) {
    const timer: Timer = { due: this.now() + delayMs, run };
    this.#timers.add(timer);
    this.#arm(timer);
    return () => this.#cancel(timer);
  }

  /** Jumps from one timer to the next, and waits for each timer's work before it continues. */
  async advance(ms: number) {
    const end = this.now() + ms;
    for (;;) {
      await Promise.all(this.#running);
      const [next] = [...this.#timers].filter(({ due }) => due <= end).sort((a, b) => a.due - b.due);
      this.#aheadMs += Math.max(0, (next?.due ?? end) - this.now());
      if (next === undefined) break;
      this.#fire(next);
    }
    for (const timer of this.#timers) this.#arm(timer);
  }

  /** Jumps ahead as after a suspended host: each timer that became due runs only once. */
  async skip(ms: number) {
    await Promise.all(this.#running);
    this.#aheadMs += ms;
    await this.advance(0);
  }

  #arm(timer: Timer) {
    clearTimeout(timer.handle);
    timer.handle = setTimeout(() => this.#fire(timer), Math.max(0, timer.due - this.now())).unref();
  }

  #cancel(timer: Timer) {
    clearTimeout(timer.handle);
    this.#timers.delete(timer);
  }

  #fire(timer: Timer) {
    this.#cancel(timer);
    const work = Promise.resolve(timer.run()).finally(() => this.#running.delete(work));
    this.#running.add(work);
  }
}

/** From now on the services of this process use a new test clock. */
export function installTestClock() {
  const clock = new TestClock();
  Reflect.set(globalThis, key, clock);
  return clock;
}
