// The global of the same name is a getter, which the compiler cannot inline.
import { performance } from 'node:perf_hooks';

export interface Clock {
  /** Milliseconds since 1970, for display and for transaction times. */
  wallMs(): number;
  /** Never goes back. Used for timeouts and latencies. */
  monotonicMs(): number;
}

export const systemClock: Clock = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
};
