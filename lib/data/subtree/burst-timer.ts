import { performance } from 'node:perf_hooks';
import type { Burst } from './usual-latency';

/** Times requests that are sent now. Returns a function to call when the last reply has arrived. */
export function startBurst(kind: Burst['kind'], count: number): (firstMs?: number) => Burst {
  const sentAt = performance.now();
  const loop = performance.eventLoopUtilization();
  return (firstMs) => {
    const endedAtMs = performance.now();
    const idleMs = performance.eventLoopUtilization(loop).idle;
    return { kind, count, endedAtMs, totalMs: endedAtMs - sentAt, idleMs, firstMs };
  };
}
