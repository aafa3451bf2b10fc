import { runAfter } from '@/lib/client/run-after';
import type { WaitOptions } from './wait-for';

/** Returns null if the wait times out. Rejects if the signal in the options is aborted. */
export async function within<Options extends WaitOptions, Result>(
  forMs: number,
  options: Options,
  wait: (options: Options) => Promise<Result>,
): Promise<Result | null> {
  const timeout = new AbortController();
  const cancel = runAfter(forMs, () => timeout.abort(new Error(`not acquired within ${forMs} ms`)));
  const { signal } = options;
  try {
    return await wait({
      ...options,
      signal: signal === undefined ? timeout.signal : AbortSignal.any([timeout.signal, signal]),
    });
  } catch (error) {
    if (timeout.signal.aborted && error === timeout.signal.reason) return null;
    throw error;
  } finally {
    cancel();
  }
}
