import { pause } from './run-after';
import { isConnectionFault, isPassing } from './faults';

/** The failed attempts so far, which a retry policy uses to decide on the next one. */

export interface Failed {
  /** The number of failed attempts, including the last one. */
  readonly attempts: number;
  /** The time since the first attempt began. */
  readonly elapsedMs: number;
}

/** Returns the delay in milliseconds before the next attempt, or null to give up. */
export type RetryPolicy = (failed: Failed) => number | null;

/** Retries at most `times` times, with a fixed delay. */
export function retryTimes(times: number, pauseMs = 1_000): RetryPolicy {
  return ({ attempts }) => (attempts > times ? null : pauseMs);
}

/** Retries with a fixed delay, until `forMs` have passed since the first attempt began. */
export function retryFor(forMs: number, pauseMs = 1_000): RetryPolicy {
  return ({ elapsedMs }) => (elapsedMs + pauseMs > forMs ? null : pauseMs);
}

export interface BackoffOptions {
  /** The maximum number of retries. Unlimited by default. */
  readonly times?: number;
  readonly firstMs?: number;
  readonly maxMs?: number;
  readonly random?: () => number;
}

/** Retries with exponential backoff. Each delay is randomised to 50–100 %, so that clients do not retry together. */
export function retryWithBackoff({
  times = Number.POSITIVE_INFINITY,
  firstMs = 100,
  maxMs = 10_000,
  random = Math.random,
}: BackoffOptions = {}): RetryPolicy {
  return ({ attempts }) => {
    if (attempts > times) return null;
    const fullMs = Math.min(maxMs, firstMs * 2 ** Math.min(attempts - 1, 30));
    return fullMs * (0.5 + random() / 2);
  };
}

export interface RetryOptions {
  readonly policy?: RetryPolicy;
  /**
   * Marks the work as idempotent, so it is retried even if a write may have been applied. By default, only reads and
   * writes that were never sent are retried.
   */
  readonly isRepeatable?: boolean;
  /** Stops retrying. The call then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** Calls `work` until it succeeds, fails with an error that cannot be retried, or the policy gives up. */
export async function retry<Result>(
  work: (attempt: number) => Promise<Result>,
  { policy = retryWithBackoff({ times: 5 }), isRepeatable = false, signal }: RetryOptions = {},
): Promise<Result> {
  const beganAt = performance.now();
  for (let attempts = 1; ; attempts += 1) {
    signal?.throwIfAborted();
    try {
      return await work(attempts);
    } catch (error) {
      const mayRepeat = isPassing(error) || (isRepeatable && isConnectionFault(error, 'outcomeUnknown'));
      const pauseMs = mayRepeat ? policy({ attempts, elapsedMs: performance.now() - beganAt }) : null;
      if (pauseMs === null) throw error;
      await pause(pauseMs, signal);
    }
  }
}
