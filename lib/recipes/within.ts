import { runAfter } from '@/lib/client/run-after';
import type { WaitOptions } from './wait-for';

/** Returns null if the wait times out. Rejects if the signal in the options is aborted. */
export async function within<Options extends WaitOptions, Result>(
  forMs: number,
  options: Options,
  wait: (options: Options) => Promise<Result>,
): Promise<Result | null> {
  const late = new AbortController();
  const callOff = runAfter(forMs, () => late.abort(new Error(`not acquired within ${forMs} ms`)));
  const { signal } = options;
  try {
    return await wait({
      ...options,
      signal: signal === undefined ? late.signal : AbortSignal.any([late.signal, signal]),
    });
  } catch (error) {
    if (late.signal.aborted && error === late.signal.reason) return null;
    throw error;
  } finally {
    callOff();
  }
}
