import { Store } from './store';

/**
 * Collects the failed loads of a page's scripts and texts, which `LoadNotice` shows. Failures of queries and mutations,
 * and unhandled rejections, arrive here by themselves. Code that catches an error around an `import()` must report it.
 */

type Retry = () => void;

export class TextsLoadError extends Error {
  override readonly name = 'TextsLoadError';
}

/** Whether a script or the texts did not arrive. An error inside a script that did arrive is a bug instead. */
export const isLoadError = (error: unknown): boolean =>
  error instanceof TextsLoadError || (error instanceof Error && error.name === 'ChunkLoadError');

/** Holds the function that repeats each failed load, or null for loads that only the user's action can repeat. */
export const failedLoads = new Store<ReadonlySet<Retry | null>>(new Set());

/** The URL of the latest script, style sheet or texts that did not arrive. */
export const lastFailedUrl = new Store<string | null>(null);

/** Reports the error if it is a failed load, and returns whether it was one. */
export function reportFailedLoad(error: unknown, retry: Retry | null = null): boolean {
  if (!isLoadError(error)) return false;
  failedLoads.set(new Set(failedLoads.get()).add(retry));
  return true;
}

/** A `catch` handler for work that is optional. It ignores other errors, but a failed load is still reported. */
export function nullAfterReport(error: unknown): null {
  reportFailedLoad(error);
  return null;
}

/** Removes a report whose load has succeeded or is no longer needed. */
export function withdrawFailedLoad(retry: Retry): void {
  const rest = new Set(failedLoads.get());
  if (rest.delete(retry)) failedLoads.set(rest);
}

/** Removes all reports. Each load that fails again reports itself again. */
export function retryFailedLoads(): void {
  const retries = failedLoads.get();
  failedLoads.set(new Set());
  for (const retry of retries) retry?.();
}

/** Runs an action that loads code, and lets the user repeat it if that fails. Returns a function that ends this offer. */
export function runWithLoadRetry(action: () => Promise<unknown>): () => void {
  let isCancelled = false;
  const run = (): void => {
    action().catch((error: unknown) => {
      if (!isLoadError(error)) throw error;
      if (!isCancelled) reportFailedLoad(error, run);
    });
  };
  run();
  return () => {
    isCancelled = true;
    withdrawFailedLoad(run);
  };
}
