import 'server-only';
import { clock } from '@/lib/config/clock';
import { asActor, backgroundActor } from '../access/actor';
import { Task, type TaskOptions } from './tasks';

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
 * request started the loop. Each run is reported as a `Task`, and the loop continues after an error.
 */
export function every(
  name: string,
  interval: Interval,
  work: () => Promise<void> | void,
  options?: TaskOptions,
): Loop {
  const task = new Task(name, options);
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
    await task.run(work);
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
      task.stop();
      schedule(null);
    },
  };
}
