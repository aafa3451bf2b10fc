import 'server-only';
import { clock } from '@/lib/config/clock';
import { consoleHost } from '@/lib/config/host';
import { singleton } from '@/lib/config/singleton';
import { asActor, backgroundActor } from '../access/actor';

/** The pause after each run in milliseconds, or a function that chooses it after each run. Null pauses until `runIn`. */
export type Interval = number | (() => number | null);

export interface Loop {
  /** True if no run is in progress or scheduled. */
  readonly isIdle: boolean;
  /** Replaces the pause before the next run. During a run, the delay counts from its end. */
  runIn(delayMs: number): void;
  /** No further run begins. A run in progress is not interrupted. */
  stop(): void;
}

/**
 * Runs background work again and again, first after one interval. Runs never overlap. They have the console's own permissions, even if a
 * request started the loop. An error is logged as the event `<name>Failed`, and the loop continues.
 */
export function every(name: string, interval: Interval, work: () => Promise<void> | void): Loop {
  let cancel: (() => void) | null = null;
  let isRunning = false;
  let isStopped = false;
  let requestedMs: number | null = null;

  function schedule(delayMs: number | null): void {
    cancel?.();
    cancel = isStopped || delayMs === null ? null : clock.after(delayMs, () => asActor(backgroundActor, run));
  }

  const pauseMs = (): number | null => (typeof interval === 'number' ? interval : interval());

  async function run(): Promise<void> {
    isRunning = true;
    try {
      await work();
    } catch (error) {
      if (!isStopped) logFailure(name, error);
    }
    isRunning = false;
    schedule(isStopped ? null : (requestedMs ?? pauseMs()));
    requestedMs = null;
  }

  schedule(pauseMs());
  return {
    get isIdle() {
      return cancel === null && !isRunning;
    },
    runIn(delayMs) {
      if (isRunning) requestedMs = delayMs;
      else schedule(delayMs);
    },
    stop() {
      isStopped = true;
      schedule(null);
    },
  };
}

const logAgainMs = 3_600_000;
const lastFailures = singleton('loopFailures', () => new Map<string, { text: string; at: number }>());

/** A full disk fails every run for every cluster, so the same error is logged once an hour. */
function logFailure(name: string, error: unknown): void {
  const failure = { text: String(error), at: clock.now() };
  const last = lastFailures().get(name);
  if (last?.text === failure.text && Math.abs(failure.at - last.at) < logAgainMs) return;
  lastFailures().set(name, failure);
  consoleHost().log.error({ event: `${name}Failed`, err: error }, 'background work failed');
}
