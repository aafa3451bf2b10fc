import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';

/**
 * V8 lets the heap grow by a percentage of its size between full collections, and counts request buffers as growth. The
 * server's heap is small, because the tree is in typed arrays, so every 8 MB of writes would cause a full collection.
 * V8 has no setting in bytes, so this adjusts the percentage to the heap size.
 */

const headroomBytes = 48 << 20;
const checkEveryMs = 2_000;

/** Rounded to a multiple of 100, so that it rarely changes. 0 (for a large heap) selects V8's default. */
function growthPercent(heapBytes: number): number {
  return Math.round(headroomBytes / heapBytes) * 100;
}

/** Use this only in a process that runs a single server. It does nothing if the operator has set the V8 flag. */
export function tuneHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag))) return;
  let current = 0;
  const adjust = (): void => {
    const old = getHeapSpaceStatistics().filter(({ space_name: name }) => !name.startsWith('new_'));
    const percent = growthPercent(old.reduce((sum, space) => sum + space.space_used_size, 0));
    if (percent !== current) setFlagsFromString(`--heap-growing-percent=${percent}`);
    current = percent;
  };
  setInterval(adjust, checkEveryMs).unref();
}
