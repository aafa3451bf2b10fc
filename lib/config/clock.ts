import { consoleHost } from './host';

/**
 * The services' only source of the time of day and of periodic timers. Tests install a clock that they advance
 * (tests/support/test-clock.ts). Timeouts of requests do not use it: they measure real waiting with `performance.now()`.
 */
export interface Clock {
  /** Milliseconds since 1970. */
  now(): number;
  /** Calls `run` once after the delay, and returns a function that cancels it. It never keeps the process alive. */
  after(delayMs: number, run: () => Promise<void> | void): () => void;
}

/** Nothing awaits a timer's work, so its failure would be an unhandled rejection. */
function logFailure(error: unknown): void {
  consoleHost().log.error({ event: 'timerFailed', err: error }, 'scheduled work failed');
}

const systemClock: Clock = {
  now: () => Date.now(),
  after(delayMs, run) {
    // A delay may come from a time that has passed, or from a clock that was set back by weeks.
    const waitMs = Math.min(Math.max(delayMs, 0), 2 ** 31 - 1);
    const timer = setTimeout(() => void Promise.resolve(run()).catch(logFailure), waitMs).unref();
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
