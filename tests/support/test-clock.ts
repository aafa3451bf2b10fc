// A clock for the console's services (lib/config/clock.ts) that tests can advance. It also keeps running in real time,
// because the services talk to real members meanwhile. Plain JavaScript, so that a console's process can load it
// (test-clock-server.ts).

/** @import { Clock } from '@/lib/config/clock' */
/** @typedef {{ due: number, run: () => unknown, handle?: NodeJS.Timeout }} Timer */

const key = Symbol.for('zoodeck.clock');

/** @implements {Clock} */
export class TestClock {
  #aheadMs = 0;
  /** @type {Set<Timer>} */
  #timers = new Set();
  #running = new Set();

  now() {
    return Date.now() + this.#aheadMs;
  }

  /**
   * @param {number} delayMs
   * @param {Timer['run']} run
   */
  after(delayMs, run) {
    const timer = { due: this.now() + delayMs, run, handle: undefined };
    this.#timers.add(timer);
    this.#arm(timer);
    return () => this.#cancel(timer);
  }

  /**
   * Jumps from one timer to the next, and waits for each timer's work before it continues.
   * @param {number} ms
   */
  async advance(ms) {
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

  /**
   * Jumps ahead as after a suspended host: each timer that became due runs only once.
   * @param {number} ms
   */
  async skip(ms) {
    await Promise.all(this.#running);
    this.#aheadMs += ms;
    await this.advance(0);
  }

  /** @param {Timer} timer */
  #arm(timer) {
    clearTimeout(timer.handle);
    timer.handle = setTimeout(() => this.#fire(timer), Math.max(0, timer.due - this.now())).unref();
  }

  /** @param {Timer} timer */
  #cancel(timer) {
    clearTimeout(timer.handle);
    this.#timers.delete(timer);
  }

  /** @param {Timer} timer */
  #fire(timer) {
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
