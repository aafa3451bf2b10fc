import 'server-only';
import { setFlagsFromString } from 'node:v8';
import { consoleHost } from '@/lib/config/host';

const largeFromClusters = 100;
const heapGrowthPercent = 50;

/** In a large fleet, background work other than probing runs less often for clusters without trouble. */
export const isLargeFleet = (): boolean => consoleHost().settings.clusters.length >= largeFromClusters;

/**
 * V8 lets the heap grow to as much as four times its live size before it collects, which is hundreds of megabytes for
 * the readings of a large fleet, or for the scan of a large tree. Does nothing if the operator has set the V8 flag.
 */
export function limitHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag))) return;
  setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent}`);
}
