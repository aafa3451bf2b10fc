/**
 * The services' only source of the time of day and of periodic timers. Tests install a clock that they advance
 * (tests/support/test-clock.mjs). Timeouts of requests do not use it: they measure real waiting with `performance.now()`.
 */
export interface Clock {
  /** Milliseconds since 1970. */
  now(): number;
  /** Calls `run` once after the delay, and returns a function that cancels it. It never keeps the process alive. */
  after(delayMs: number, run: () => Promise<void> | void): () => void;
}

const systemClock: Clock = {
  now: () => Date.now(),
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs).unref();
    return () => clearTimeout(timer);
  },
};

/** Next holds several copies of this module, so an installed clock is kept on `globalThis`, like the host. */
const key = Symbol.for('zoodeck.clock');
const current = (): Clock => (globalThis as Record<symbol, Clock | undefined>)[key] ?? systemClock;

export const clock: Clock = {
  now: () => current().now(),
  after: (delayMs, run) => current().after(delayMs, run),
};
