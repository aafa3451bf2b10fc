import { setFlagsFromString } from 'node:v8';

const heapGrowthPercent = 50;

/**
 * V8 lets the heap grow to as much as four times its live size before it collects, which is hundreds of megabytes in a
 * large job or fleet. Call this before the console's code is loaded, because it applies only from the next collection.
 * Does nothing if the operator has set the V8 flag.
 */
export function limitHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag))) return;
  setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent}`);
}
